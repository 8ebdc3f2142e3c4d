package io.quarkiverse.raftconfig.deployment.schema;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.Converter;
import org.jboss.jandex.DotName;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.deployment.beans.MappingNaming;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.MappingRoot;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappingInterface;
import io.smallrye.config.ConfigMappingInterface.CollectionProperty;
import io.smallrye.config.ConfigMappingInterface.LeafProperty;
import io.smallrye.config.ConfigMappingInterface.MapProperty;
import io.smallrye.config.ConfigMappingInterface.PrimitiveProperty;
import io.smallrye.config.ConfigMappingInterface.Property;

/**
 * The properties that a mapping declares, including its groups, with the names that SmallRye Config reads. Its own list ({@code
 * ConfigMappings.getProperties}) does not distinguish a collection from its elements.
 */
final class MappedDeclarations {
    private static final Set<Class<?>> OPTIONAL = Set.of(Optional.class, OptionalInt.class, OptionalLong.class,
            OptionalDouble.class);

    private final Class<?> configClass;
    private final ConstraintTexts constraints;
    private final boolean mapping;
    private final boolean live;
    private final List<PropertyDeclaration> declarations = new ArrayList<>();
    /** See {@link MappingRoot#constrained}. */
    private final List<String> constrained = new ArrayList<>();

    private MappedDeclarations(Class<?> configClass, boolean mapping, boolean live, ConstraintTexts constraints) {
        this.configClass = configClass;
        this.mapping = mapping;
        this.live = live;
        this.constraints = constraints;
    }

    /**
     * Of a {@code @ConfigMapping}.
     *
     * @param live whether it is injected as a live value somewhere
     */
    static List<PropertyDeclaration> ofMapping(Class<?> type, String prefix, boolean live, ConstraintTexts constraints) {
        return new MappedDeclarations(type, true, live, constraints).read(prefix);
    }

    /** See {@link MappingRoot#constrained}. */
    static List<String> constrained(Class<?> type, String prefix, ConstraintTexts constraints) {
        MappedDeclarations mapping = new MappedDeclarations(type, true, false, constraints);
        mapping.read(prefix);
        return mapping.constrained;
    }

    /** Of a class with {@code @ConfigProperties}, whose fields are the properties. */
    static List<PropertyDeclaration> ofClass(Class<?> type, String prefix, ConstraintTexts constraints) {
        return new MappedDeclarations(type, false, false, constraints).read(prefix);
    }

    private List<PropertyDeclaration> read(String prefix) {
        ConfigMappingInterface root = QuarkusCompat.CURRENT.mapping(configClass);
        group(prefix, root, MappingNaming.DEFAULT.in(root));
        return declarations;
    }

    private void group(String path, ConfigMappingInterface group, MappingNaming naming) {
        // A default method, such as one with @AssertTrue, can read everything in the group.
        if (!constraints.ofClass(DotName.createSimple(group.getInterfaceType())).isEmpty()
                || Stream.of(group.getInterfaceType().getMethods()).anyMatch(it -> it.isDefault() && isConstrained(it))) {
            constrained.add(path);
        }
        for (Property property : group.getProperties()) {
            Property read = property.isDefaultMethod() ? property.asDefaultMethod().getDefaultProperty() : property;
            String name = naming.name(property.isDefaultMethod() ? read : property);
            Member member = new Member(group.getInterfaceType(), property);
            property(MappingNaming.joined(path, name), read, false, member, naming);
        }
    }

    private boolean isConstrained(Method method) {
        return !constraints.ofMethod(DotName.createSimple(method.getDeclaringClass()), method.getName()).isEmpty();
    }

    /** The place that declares a property. */
    private record Member(Class<?> group, Property property) {
    }

    private void property(String name, Property property, boolean optional, Member member, MappingNaming naming) {
        if ((property.isCollection() || property.isMap()) && isConstrained(member.property.getMethod())) {
            constrained.add(name);
        }
        if (property.isOptional()) {
            property(name, property.asOptional().getNestedProperty(), true, member, naming);
        } else if (property.isPrimitive()) {
            PrimitiveProperty primitive = property.asPrimitive();
            add(name, ValueType.of(primitive.getPrimitiveType()), optional, member,
                    primitive.hasConvertWith() ? primitive.getConvertWith() : null);
        } else if (property.isLeaf()) {
            LeafProperty leaf = property.asLeaf();
            add(name, type(leaf), optional || OPTIONAL.contains(leaf.getValueRawType()), member, leaf.getConvertWith());
            markSecret(leaf);
            if (leaf.hasConvertWith() && type(leaf).hasSeveral()) {
                mark(declarations.size() - 1, DeclarationTrait.ONE_TEXT);
            }
        } else if (property.isGroup()) {
            ConfigMappingInterface group = property.asGroup().getGroupType();
            group(name, group, naming.in(group));
        } else if (property.isCollection()) {
            CollectionProperty collection = property.asCollection();
            whole(name, collection.getElement(), element -> ValueType.of(collection.getCollectionRawType().getName(), element),
                    optional, member);
            // An optional list leaves out its empty elements.
            property(name + "[*]", collection.getElement(), optional && collection.getElement().isLeaf(), member, naming);
        } else if (property.isMap()) {
            MapProperty map = property.asMap();
            int first = declarations.size();
            property(name.isEmpty() ? "*" : name + ".*", map.getValueProperty(), false, member, naming);
            if (isValue(map.getValueProperty())) {
                mark(first, DeclarationTrait.ANY_KEY);
            }
            if (map.hasKeyUnnamed()) {
                property(name, map.getValueProperty(), false, member, naming);
            } else {
                whole(name, map.getValueProperty(),
                        value -> ValueType.of(Map.class.getName(), ValueType.of(map.getKeyType()), value), true, member);
            }
        }
    }

    /** Whether it is a single value or a list of such, not a group or a map. */
    private static boolean isValue(Property property) {
        return property.isCollection() ? property.asCollection().getElement().isLeaf() : property.isLeaf();
    }

    /** Gives {@code trait} to the declarations from the index {@code first} on. */
    private void mark(int first, DeclarationTrait trait) {
        declarations.subList(first, declarations.size()).replaceAll(it -> it.with(trait));
    }

    /** A collection or map of single values may also be written as one text. */
    private void whole(String name, Property element, UnaryOperator<ValueType> container, boolean optional,
            Member member) {
        if (element.isLeaf() && !element.isOptional()) {
            add(name, container.apply(type(element.asLeaf())), optional, member, element.asLeaf().getConvertWith());
            markSecret(element.asLeaf());
        }
    }

    /** @param leaf of the last declaration */
    private void markSecret(LeafProperty leaf) {
        if (leaf.isSecret()) {
            mark(declarations.size() - 1, DeclarationTrait.SECRET);
        }
    }

    private static ValueType type(LeafProperty leaf) {
        return leaf.isSecret() ? ValueType.of(leaf.getValueRawType()) : ValueType.of(leaf.getValueType());
    }

    private void add(String name, ValueType type, boolean optional, Member member,
            @Nullable Class<? extends Converter<?>> converter) {
        String method = member.property.getMemberName();
        Class<?> declaring = mapping ? member.property.getMethod().getDeclaringClass() : configClass;
        DotName declaringName = DotName.createSimple(declaring);
        declarations.add(new PropertyDeclaration(name, type, optional, live, (mapping ? member.group : configClass).getName(),
                mapping ? method + "()" : method, mapping, converter == null ? null : converter.getName(),
                mapping ? constraints.ofMethod(declaringName, method) : constraints.ofField(declaringName, method)));
    }
}
