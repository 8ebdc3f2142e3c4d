package io.quarkiverse.raftconfig.runtime.live;

import java.util.List;

/** An extension whose settings follow changes. The beans of this type are found at the start. */
public interface LiveExtension {
    /** Called once, before the application's observers of the start. Returns the settings that follow changes. */
    List<LiveSetting<?>> start();
}
