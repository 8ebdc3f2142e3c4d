package io.quarkiverse.raftconfig.runtime.boot;

/**
 * How far the start of the application has come. Each phase is made from the one before it, and is immutable.
 *
 * <pre>
 * the node runs
 *   SourceReadyPhase        the config source exists, and Quarkus builds the configuration
 *   ConfigReadyPhase        the configuration is complete, and live values can be created
 *   ApplicationReadyPhase   writes are checked, and other nodes can ask the application
 * </pre>
 */
sealed interface StartPhase permits SourceReadyPhase, ConfigReadyPhase, ApplicationReadyPhase {
}
