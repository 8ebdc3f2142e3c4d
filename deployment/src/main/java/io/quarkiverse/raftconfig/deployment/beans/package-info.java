/**
 * Decides which beans and mappings are live. Start reading at {@link LiveBeansProcessor}, which asks
 * {@link ReloadableClassCheck} and {@link DependentBeanAnalyzer} whether a bean is safe to reload. {@link HeldNamesProcessor}
 * finds the code that keeps values. Its finders read bytecode through {@link ApplicationCode}.
 */
@NullMarked
package io.quarkiverse.raftconfig.deployment.beans;

import org.jspecify.annotations.NullMarked;
