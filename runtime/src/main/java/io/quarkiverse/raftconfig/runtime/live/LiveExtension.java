package io.quarkiverse.raftconfig.runtime.live;

import java.util.List;

/** An extension with live settings. The beans of this type are found at the start. */
public interface LiveExtension {
    /** Called once, before the application's observers of the start. Returns the live settings. */
    List<LiveSetting<?>> start();
}
