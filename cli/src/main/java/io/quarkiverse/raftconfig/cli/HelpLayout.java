package io.quarkiverse.raftconfig.cli;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cli.client.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Arranges each help: the examples in its {@code header}, the usual options, and last those for rare cases. */
final class HelpLayout {
    private static final Set<String> RARE = Set.of("--accept", "--approval", "--await", "--await-all", "--leave-out",
            "--local", "--max-removals", "--no-secret", "--passwords", "--restart-timeout", "--source", "--timeout");
    private static final int WIDTH = 100;

    private HelpLayout() {
    }

    static void apply(CommandLine root) {
        Map<String, String> exitCodes = new LinkedHashMap<>();
        for (ExitCode code : ExitCode.values()) {
            exitCodes.put(String.valueOf(code.number()), code.meaning());
        }
        root.getCommandSpec().usageMessage().exitCodeListHeading("%nExit codes:%n").exitCodeList(exitCodes);

        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(root.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_HEADER, HelpLayout::examples);
        sections.put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, help -> help.abbreviatedSynopsis());
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                help -> options(help, "Options", false) + options(help, "Options for rare cases", true) + objections(help));
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING,
                help -> help.subcommands().isEmpty() ? "" : "\nCommands:\n");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commands);
        root.setHelpSectionMap(sections).setUsageHelpWidth(WIDTH);
    }

    private static String examples(Help help) {
        return Stream.of(help.commandSpec().usageMessage().header()).map(it -> "  " + it + "\n")
                .collect(Collectors.joining("", "Examples:\n", "\n"));
    }

    private static String options(Help help, String heading, boolean areRare) {
        return "\n" + heading + ":\n" + help.optionListExcludingGroups(help.commandSpec().options().stream()
                .filter(it -> !it.hidden() && RARE.contains(it.longestName()) == areRare).toList());
    }

    private static String objections(Help help) {
        return WriteOptions.of(help.commandSpec()).map(write -> write.objections().stream()
                .map(it -> String.format(Locale.ROOT, "  %-11s %s\n", it.word(), it.meaning()))
                .collect(Collectors.joining("", "\nObjections for --accept:\n", ""))).orElse("");
    }

    /** Picocli would show the header of each command in place of its description. */
    private static String commands(Help help) {
        return help.subcommands().entrySet().stream().map(it -> String.format(Locale.ROOT, "  %-11s %s\n", it.getKey(),
                it.getValue().commandSpec().usageMessage().description()[0])).collect(Collectors.joining());
    }
}
