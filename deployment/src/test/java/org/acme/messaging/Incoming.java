package org.acme.messaging;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands for an annotation of a framework, such as that of Reactive Messaging. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Incoming {
}
