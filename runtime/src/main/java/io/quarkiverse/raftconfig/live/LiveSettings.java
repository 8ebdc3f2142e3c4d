package io.quarkiverse.raftconfig.live;

import java.util.List;

/** The settings of one extension that follow changes. Each bean of this type is asked once, before the application's start. */
public interface LiveSettings {
    List<LiveSetting<?>> all();
}
