/**
 * Keeps the page right after a browser has translated it. The browser puts an element in place of each text, but lit-html still
 * updates the text that was there. So that element gets what lit-html sets.
 *
 * @param {Node} root
 * @param {AbortSignal} signal ends it
 */
export function followTranslations(root, signal) {
    const observer = new MutationObserver((records) => {
        for (const node of records.flatMap((it) => [...it.addedNodes])) {
            if (node.nodeName === 'FONT' && !Object.hasOwn(node, 'data')) {
                Object.defineProperty(node, 'data', { set: (text) => (node.textContent = text) });
            }
        }
    });
    observer.observe(root, { childList: true, subtree: true });
    signal.addEventListener('abort', () => observer.disconnect());
}
