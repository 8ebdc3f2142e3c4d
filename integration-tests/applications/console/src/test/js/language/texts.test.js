import assert from 'node:assert/strict';
import { test } from 'node:test';
import { t, texts } from 'console/language/texts.js';

const placeholders = (text) => new Set((text.other ?? text).match(/\{\w+\}/g));

test('each language has all texts, with the same placeholders', () => {
    for (const translated of Object.values(texts)) {
        assert.deepEqual(Object.keys(translated), Object.keys(texts.en));
        for (const [name, text] of Object.entries(translated)) {
            assert.deepEqual(placeholders(text), placeholders(texts.en[name]), name);
        }
    }
});

test('a number chooses the form, and is formatted', () => {
    assert.equal(t('retire.plans', { n: 1 }), '1 plan');
    assert.equal(t('retire.plans', { n: 1200 }), '1,200 plans');
});

test('braces and dollar signs in a value stay as they are', () => {
    assert.equal(t('retireTitle', { application: '{application}$&' }), 'Retire {application}$&?');
});
