/**
 * The settings of the extension. {@link RaftConfigSettings} declares and documents them, {@link SettingsReader} reads them
 * before any bean exists, {@link SettingsValidator} checks them, and {@link ValidatedSettings} gives each part of the node its
 * share.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.settings;

import org.jspecify.annotations.NullMarked;
