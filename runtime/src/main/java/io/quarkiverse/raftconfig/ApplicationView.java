package io.quarkiverse.raftconfig;

/**
 * Shows snapshots and events as this application reads them. Snapshots and events have the stored names of all applications,
 * such as {@code %orders.sign}, {@code %billing.sign} and {@code sign}. In the view of {@code orders} there is only
 * {@code sign}, with the value of {@code %orders.sign}.
 *
 * <pre>
 * &#64;Inject
 * ApplicationView view;
 *
 * void onChange(&#64;Observes &#64;OnProperty("sign") ConfigChanged event) {
 *     PropertyChange change = view.of(event).change("sign").orElseThrow();
 * }
 * </pre>
 *
 * The view has only replicated properties. It ignores other config sources, even those that override them.
 */
public interface ApplicationView {
    /** The properties that the application reads, by names without profiles. It takes time in proportion to their number. */
    ConfigSnapshot of(ConfigSnapshot snapshot);

    /**
     * The same revision with the changes for this application, by names without profiles. If an own property is removed, the
     * change leads to the shared one. A revision may have no changes for this application.
     */
    ConfigChanged of(ConfigChanged event);
}
