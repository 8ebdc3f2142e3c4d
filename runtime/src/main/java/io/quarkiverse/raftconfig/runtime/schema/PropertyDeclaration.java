package io.quarkiverse.raftconfig.runtime.schema;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;

/**
 * One place in the application that declares a property: an injection point, or a property of a mapping.
 *
 * @param name of the property; {@code *} stands for one segment, {@code [*]} for any index
 * @param optional whether an empty value is allowed; it counts as none
 * @param live whether this place sees a new value without a restart
 * @param declaredIn the binary name of the class
 * @param member a field; a method of a mapping, followed by {@code ()}; or an injected parameter, as {@code method(parameter)}
 * @param mapped whether it belongs to a {@code @ConfigMapping}
 * @param converter the converter class that is declared there; null for the application's converter of that type
 * @param constraints of Bean Validation that a value must meet, as written in the source
 * @param defaultValue at an injection point or in a schedule, as written in the source; null for none. The configuration has
 *        those of mappings
 * @param required whether the application does not start without a value. For mappings this depends on their other properties
 * @param traits what else is special about it
 * @param assignedTo for a parameter, a field with constraints to which it is assigned. For a getter outside of a mapping, the
 *        name of its JavaBeans property. Otherwise empty
 */
public record PropertyDeclaration(String name, ValueType type, boolean optional, boolean live, String declaredIn, String member,
        boolean mapped, @Nullable String converter, List<String> constraints, @Nullable String defaultValue, boolean required,
        Set<DeclarationTrait> traits, String assignedTo) {

    /** Stands for the class if an expression in the deployed configuration refers to the property. */
    public static final String CONFIGURATION = "configuration";

    public PropertyDeclaration {
        constraints = List.copyOf(constraints);
        traits = Set.copyOf(traits);
    }

    public PropertyDeclaration(String name, ValueType type, boolean optional, boolean live, String declaredIn, String member,
            boolean mapped, @Nullable String converter, List<String> constraints, @Nullable String defaultValue,
            boolean required, Set<DeclarationTrait> traits) {
        this(name, type, optional, live, declaredIn, member, mapped, converter, constraints, defaultValue, required, traits,
                "");
    }

    /** The application starts without a value, or that depends on other properties. */
    public PropertyDeclaration(String name, ValueType type, boolean optional, boolean live, String declaredIn, String member,
            boolean mapped, @Nullable String converter, List<String> constraints, @Nullable String defaultValue) {
        this(name, type, optional, live, declaredIn, member, mapped, converter, constraints, defaultValue, false, Set.of());
    }

    /** As the other constructor, without a default value. */
    public PropertyDeclaration(String name, ValueType type, boolean optional, boolean live, String declaredIn, String member,
            boolean mapped, @Nullable String converter, List<String> constraints) {
        this(name, type, optional, live, declaredIn, member, mapped, converter, constraints, null);
    }

    public PropertyDeclaration with(DeclarationTrait trait) {
        Set<DeclarationTrait> more = EnumSet.of(trait);
        more.addAll(traits);
        return new PropertyDeclaration(name, type, optional, live, declaredIn, member, mapped, converter, constraints,
                defaultValue,
                required, more, assignedTo);
    }

    /** @param match a name that this one stands for with its wildcards */
    public PropertyDeclaration named(String match) {
        return new PropertyDeclaration(match, type, optional, live, declaredIn, member, mapped, converter, constraints,
                defaultValue, required, traits, assignedTo);
    }

    public PropertyDeclaration assignedTo(String field) {
        return new PropertyDeclaration(name, type, optional, live, declaredIn, member, mapped, converter, constraints,
                defaultValue, required, traits, field);
    }

    public boolean has(DeclarationTrait trait) {
        return traits.contains(trait);
    }

    public boolean isBelowOpenedPrefix() {
        return has(DeclarationTrait.OPENED) || has(DeclarationTrait.FIXED);
    }

    /** Whether it is live only because of the setting {@code live}. */
    public boolean isMadeLive() {
        return live && (has(DeclarationTrait.MADE_LIVE) || has(DeclarationTrait.SETTING));
    }

    /** Whether it is an expression in the deployed configuration, and not a place in the code. */
    public boolean isExpression() {
        return declaredIn.equals(CONFIGURATION);
    }

    public boolean isParameter() {
        return member.endsWith(")") && !member.endsWith("()");
    }

    public String declaredBy() {
        return declaredIn + "#" + member;
    }

    public ChangeEffect effect() {
        return live ? ChangeEffect.LIVE : ChangeEffect.RESTART;
    }

    /** Whether an invalid value here keeps an instance from serving. A wrong flag fails alone. */
    public boolean isNeededToServe() {
        return !has(DeclarationTrait.FLAG) && !has(DeclarationTrait.NOT_INJECTED)
                && (live || !has(DeclarationTrait.STATIC_INIT));
    }
}
