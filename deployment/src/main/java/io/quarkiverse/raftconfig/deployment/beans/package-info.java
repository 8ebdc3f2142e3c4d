/**
 * Decides which beans and mappings are live. Start reading at {@link LiveBeansProcessor}, which asks
 * {@link ReloadableClassCheck} and
 * {@link DependentBeanAnalyzer} whether a bean can be created anew without harm.
 */
@NullMarked
package io.quarkiverse.raftconfig.deployment.beans;

import org.jspecify.annotations.NullMarked;
