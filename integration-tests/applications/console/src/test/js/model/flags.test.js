import assert from 'node:assert/strict';
import { test } from 'node:test';
import { evaluatesFlags, flagName, isFlag, isOn, lastOn, share } from 'console/model/flags.js';
import { Properties } from 'console/model/properties.js';

const RULES = '{"state":"ENABLED","variants":{"on":true}}';

/** The history of a flag that has had these values, the oldest first. Null is a removal. */
function historyOf(...values) {
    const type = (value, old) => (value === null ? 'REMOVE' : old === null ? 'NEW' : 'UPDATE');
    return values
        .map((value, i) => ({ type: type(value, values[i - 1] ?? null), value, old: values[i - 1] ?? null }))
        .reverse();
}

test('a switch and a percentage are a share of the users', () => {
    assert.deepEqual(['On', ' no ', '12,5 %', '101%', 'blue'].map(share), [100, 0, 12.5, undefined, undefined]);
});

test('a flag is on if it can be on for somebody', () => {
    assert.ok(['true', '0.1%', RULES].every(isOn));
    assert.ok(!['false', '0%', '', null, RULES.replace('ENABLED', 'DISABLED')].some(isOn));
});

test('a flag returns to the last value with which it was on', () => {
    assert.equal(lastOn(historyOf('10%', '50%', 'false')), '50%');
    assert.equal(lastOn(historyOf('50%', '0%', 'off')), '50%');
    assert.equal(lastOn(historyOf('50%', 'true', 'false')), 'true');
    assert.equal(lastOn(historyOf(RULES, 'false')), RULES);
});

test('the change that switched it off is enough', () => {
    assert.equal(lastOn(historyOf('50%', 'false').slice(0, 1)), '50%');
});

test('a flag that was stored to switch it off returns to the shared or deployed value', () => {
    assert.equal(lastOn(historyOf('false'), '20%'), '20%');
    assert.equal(lastOn(historyOf('50%', null, 'false'), '20%'), '20%');
});

test('a flag that was never on is switched on for all', () => {
    assert.equal(lastOn(historyOf('false'), 'false'), 'true');
    assert.equal(lastOn([]), 'true');
});

test('without a declaration, the name and the value that applies make a flag', () => {
    const properties = new Properties(() => true);
    const values = { 'flags.cart': '50%', 'flags.color': 'blue', 'shop.open': 'true' };
    const stored = Object.entries(values).map(([name, value]) => ({ name, value, revision: 1 }));
    properties.replace({ revision: 1, properties: stored });
    properties.activate(['orders'], ['orders'], false);

    const names = ['flags.cart', '%orders.flags.cart', '%billing.flags.cart', 'flags.color', 'shop.open'];
    assert.deepEqual(
        names.filter((name) => isFlag(properties, name)),
        ['flags.cart', '%orders.flags.cart'],
    );
});

test('the name of a new flag may be typed with or without its prefix', () => {
    assert.deepEqual([' dark-mode ', 'flags.dark-mode'].map(flagName), ['flags.dark-mode', 'flags.dark-mode']);
});

test('a new property is a flag by its unsaved value', () => {
    const properties = new Properties(() => true);
    assert.equal(isFlag(properties, 'flags.dark-mode', 'false'), true);
    assert.equal(isFlag(properties, 'flags.country', 'de'), false);
});

test('an application with the extension evaluates flags before it has one', () => {
    const properties = new Properties(() => true);
    assert.equal(evaluatesFlags(properties), false);
    properties.declare([{ name: 'flags.*', type: 'io.quarkiverse.raftconfig.openfeature.Flag' }]);
    assert.equal(evaluatesFlags(properties), true);
});
