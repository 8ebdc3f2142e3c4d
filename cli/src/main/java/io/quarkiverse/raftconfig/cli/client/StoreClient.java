package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.CallerView;
import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/**
 * Sends requests to a store with one or more addresses. A request goes to the next address if one fails.
 * <p>
 * A write is <em>in doubt</em> once its response is lost, or says that the outcome is unknown. It is then repeated only if it
 * has an idempotency key, and only the answer to that key ends the doubt. A later rejection does not, because the first request
 * may still be in progress.
 * <p>
 * A large request may itself have crashed a node, and must not crash all members one after the other. After a broken connection
 * or a 500, it stays with the next address that answers, and fails at the second such failure. The client counts failures, and
 * not addresses, because one address may be a load balancer.
 */
public final class StoreClient {
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** An application that has just started is often too slow for its first check. */
    private static final int UNCHECKED_REPEATS = 2;
    /** How often a large request may end with a broken connection or a 500. */
    private static final int CRASHES_MAX = 2;
    /** If the coordinator of a trial dies, its instances stay in the trial for so long, and reject another one. */
    private static final Duration TRIAL_LINGERS = Duration.ofSeconds(7);
    /** How often a trial begins again, however long it has taken. A rolling update may end it on each of five members. */
    private static final int LOST_TRIALS_MAX = 5;

    private final StoreSettings settings;
    private final String name;
    private final List<String> addresses;
    private final Login login;
    private final HttpTransport transport;
    private final Terminal terminal;
    private int current;
    private boolean hasWritten;
    private @Nullable Received<StatusView> status;

    /** @param timeout how long one address may work on a request, and how long a request is repeated */
    public StoreClient(StoreSettings settings, Duration timeout, Terminal terminal) {
        this.settings = settings;
        this.name = settings.name();
        this.addresses = settings.addresses();
        this.terminal = terminal;
        this.login = new Login(settings, timeout, terminal);
        this.transport = new HttpTransport(new Connections(timeout,
                settings.caFile().map(it -> TrustedCertificates.trusting(it, false)).orElse(null), settings.environment()));
    }

    /** As the user has named it. */
    public String name() {
        return name;
    }

    /** The name that the store has given itself, for a question. The user's name for it may be wrong. */
    public String title() {
        String own = Objects.requireNonNullElse(status().value().storeName(), "");
        return own.isEmpty() || own.equals(name) ? name : own + " (" + name + ")";
    }

    /** Of the node that has answered first. */
    public Received<StatusView> status() {
        if (status == null) {
            status = send(Request.get("status").withoutTimeout()).received(StatusView.class);
        }
        return status;
    }

    /** As the other method. Null unless it succeeds. */
    public <T extends Record> @Nullable T tryToRead(Request request, Class<T> type) {
        Json json = tryToRead(request);
        return json.isMissing() ? null : json.as(type);
    }

    /** For what only adds to a report, so it is not repeated. Returns {@link Json#MISSING} unless it succeeds. */
    public Json tryToRead(Request request) {
        for (int i = 0; i < addresses.size(); i++) {
            try {
                Response response = sendTo(addresses.get(current), request);
                return response.isSuccess() ? response.json() : Json.MISSING;
            } catch (Login.NotRenewed e) {
                break;
            } catch (IOException e) {
                current = (current + 1) % addresses.size();
            }
        }
        return Json.MISSING;
    }

    /**
     * Tries each address once, for a request that its caller repeats by itself.
     *
     * @throws CommandFailure with {@link ExitCode#NOT_REACHABLE} if a later attempt may succeed
     */
    public Response sendOnce(Request request) {
        String reason = "";
        for (int i = 0; i < addresses.size(); i++) {
            try {
                Response response = sendTo(addresses.get(current), request);
                if (response.isSuccess()) {
                    hasWritten |= request.changesStore();
                    return response;
                } else if (!isTemporary(response)) {
                    throw rejected(request, response);
                }
                reason = response.reason();
            } catch (IOException e) {
                reason = String.valueOf(e.getMessage());
            }
            current = (current + 1) % addresses.size();
        }
        throw new CommandFailure(ExitCode.NOT_REACHABLE, reason);
    }

    public Caller caller() {
        return new Caller(send(Caller.request()).as(CallerView.class));
    }

    /** As {@link #tryToRead}. */
    public Caller tryToReadCaller() {
        return new Caller(tryToRead(Caller.request()).as(CallerView.class));
    }

    /** Where and how {@code raft-config login} gets a token; null if the store offers no such login. */
    ProblemView.@Nullable Login loginOffer() {
        try {
            send(Caller.request().withoutLogin());
            return null;
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.NOT_REACHABLE) {
                throw failure;
            }
            return failure.problem().as(ProblemView.class).login();
        }
    }

    /** The person whose token this is. */
    Caller callerWith(String accessToken) {
        try {
            return new Caller(send(Caller.request().withoutLogin().header("Authorization", Login.bearer(accessToken)))
                    .as(CallerView.class));
        } catch (CommandFailure failure) {
            throw failure.is("unauthorized")
                    ? failure.withHint("The store rejects the tokens of this client, probably because they lack its audience. "
                            + "Its administrator can check the client, quarkus.raft-config.login.scopes and "
                            + "quarkus.raft-config.login.audience.")
                    : failure;
        }
    }

    /** Whether a request has changed the store. */
    public boolean hasWritten() {
        return hasWritten;
    }

    StoreSettings settings() {
        return settings;
    }

    public Duration timeout() {
        return transport.connections().timeout();
    }

    /** @throws CommandFailure unless an address answers with success */
    public Response send(Request request) {
        Map<String, String> reasons = new LinkedHashMap<>();
        long deadline = deadline();
        boolean isInDoubt = false;
        boolean hasReached = false;
        boolean isBusy = false;
        boolean lacksLeader = false;
        int crashes = 0;
        boolean isPinned = false;
        int lostTrials = 0;
        long notBefore = System.nanoTime();
        for (int attempts = 1;; attempts++) {
            String address = addresses.get(current);
            boolean isLost;
            boolean isCrash;
            boolean mayStillBeTried = false;
            int lostTrialsBefore = lostTrials;
            try {
                Response response = sendTo(address, request);
                if (response.isSuccess()) {
                    hasWritten |= request.changesStore();
                    return response;
                } else if (!isTemporary(response) && !((lostTrials > 0 || isInDoubt) && isBusyWithTrial(response))) {
                    // After 412, the condition of the first request can't hold any more either.
                    throw isInDoubt && response.status() != 412 ? unknown(request, lines(reasons, crashes), response.json())
                            : rejected(request, response);
                }
                reasons.put(transport.connections().describe(address), response.reason());
                isLost = response.status() >= 500 && !(response.status() == 503 && response.isProblem());
                isCrash = response.isCrash();
                // A proxy may have closed only this side of the connection of the first trial.
                mayStillBeTried = isBusyWithTrial(response);
                hasReached = true;
                isBusy |= response.status() == 429;
                lacksLeader |= response.is("no-leader");
                notBefore = later(notBefore, System.nanoTime() + response.retryAfter().toNanos());
                isPinned |= crashes > 0;
            } catch (Login.NotRenewed e) {
                String cause = String.valueOf(e.getMessage());
                throw isInDoubt ? unknown(request, lines(reasons, crashes), Json.MISSING).withHint(cause)
                        : new CommandFailure(ExitCode.NOT_REACHABLE, cause + (request.isRead() ? "" : " Nothing was changed."));
            } catch (TrialStream.Interrupted e) {
                terminal.note("The trial was interrupted: " + e.getMessage() + ".");
                reasons.put(transport.connections().describe(address), String.valueOf(e.getMessage()));
                isLost = false;
                isCrash = e.isClosed;
                hasReached = true;
                if (++lostTrials <= LOST_TRIALS_MAX) {
                    deadline = deadline() + TRIAL_LINGERS.toNanos();
                }
            } catch (IOException e) {
                if (e instanceof TrialStream.CutOff) {
                    terminal.note("The connection was closed near the end of the trial. Unless the values were written, "
                            + "the next attempt begins the trial again.");
                }
                reasons.put(transport.connections().describe(address), String.valueOf(e.getMessage()));
                isLost = !(e instanceof HttpTransport.NotDelivered);
                isCrash = isLost || e instanceof Upload.CutOff;
                hasReached |= isLost;
            }
            if (isCrash && request.body().isLarge()) {
                crashes++;
            }
            if (isLost && request.changesStore() && !isInDoubt) {
                isInDoubt = true;
                deadline = deadline();
            }
            boolean isOver = crashes == CRASHES_MAX
                    || (attempts >= addresses.size() && (!hasReached || later(notBefore, System.nanoTime()) - deadline > 0));
            if ((isInDoubt && (isOver || !request.hasKey())) || (isOver && mayStillBeTried)) {
                throw unknown(request, lines(reasons, crashes), Json.MISSING);
            } else if (isOver) {
                throw lacksLeader && !isBusy ? withoutLeader(request, lines(reasons, crashes))
                        : notReachable(request, isBusy, lines(reasons, crashes));
            } else if (lostTrials > lostTrialsBefore) {
                terminal.note("The command begins the trial again. Ctrl+C ends it.");
            }
            current = isPinned ? current : (current + 1) % addresses.size();
            if (isPinned || attempts % addresses.size() == 0) {
                pauseUntil(later(notBefore, System.nanoTime() + PAUSE.toNanos()));
            }
        }
    }

    /**
     * As {@link #send}, but also repeats a refused connection until the timeout. For a store that has just answered, because
     * its load balancer may still choose a member that has ended.
     */
    public Response sendDespiteOutage(Request request) {
        long deadline = deadline();
        while (true) {
            try {
                return send(request);
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.NOT_REACHABLE || System.nanoTime() - deadline > 0) {
                    throw failure;
                }
            }
            moveOn();
        }
    }

    /** Lets the next request begin at the next address, after a pause. */
    public void moveOn() {
        current = (current + 1) % addresses.size();
        pause();
    }

    private Response sendTo(String address, Request request) throws IOException {
        if (!request.usesLogin()) {
            return transport.send(address, request, null);
        }
        Response response = transport.send(address, request, login.authorization());
        if (response.status() == 401 && login.renew(() -> loginOffer() != null)) {
            response = transport.send(address, request, login.authorization());
        }
        for (int i = 0; i < UNCHECKED_REPEATS && response.is("unchecked"); i++) {
            pause();
            response = transport.send(address, request, login.authorization());
        }
        return response;
    }

    private static boolean isTemporary(Response response) {
        return response.status() == 429 || (response.status() >= 500 && response.status() != 507 && !response.is("unchecked"));
    }

    private static boolean isBusyWithTrial(Response response) {
        return response.hasCode("trial-busy");
    }

    private CommandFailure rejected(Request request, Response response) {
        List<String> lines = new ArrayList<>();
        boolean isRefused = response.status() == 401 || response.status() == 403;
        if (isRefused && !isFromStore(request, response)) {
            lines.add("This answer is not from the store, so its URL may lack a path. For a service with "
                    + "quarkus.rest.path=/api or quarkus.http.root-path=/api, the URL ends with /api/raft-config.");
        }
        if (response.status() == 401 && request.usesLogin()) {
            return login.rejected(() -> loginOffer() != null, lines);
        } else if (response.lacksPath()) {
            return new CommandFailure(ExitCode.REJECTED, "The store " + name + " lacks this operation. If it is older than "
                    + "this command, update it, or use the command in its image. Otherwise check its URL.");
        }
        Body body = request.body();
        if (!response.isProblem()) {
            lines.addFirst("The request was rejected with HTTP status " + response.status() + "."
                    + (response.status() == 413 ? " Raise quarkus.http.limits.max-body-size, or the limit of a proxy." : ""));
        }
        if (response.status() == 413 && body.origin() != null) {
            lines.add("The size of " + body.origin() + " is " + body.length() + " bytes. Nothing was changed.");
        }
        ProblemView problem = response.as(ProblemView.class);
        if (response.is("forbidden") && problem.right() != null
                && (problem.prefixes() == null || problem.prefixes().isEmpty())) {
            Caller caller = tryToReadCaller();
            if (caller.lacksAllRights()) {
                lines.add(caller.noRightsMessage());
            }
        }
        return new CommandFailure(response.is("not-found") ? ExitCode.NOT_FOUND : ExitCode.REJECTED, lines,
                response.isProblem() ? response.json() : Json.MISSING);
    }

    /** Java drops the body of a 401 after a write, so a read must show what is at this address. */
    private boolean isFromStore(Request request, Response rejection) {
        if (request.isRead() || rejection.status() != 401) {
            return rejection.isProblem();
        }
        try {
            Response read = sendTo(addresses.get(current), Caller.request().withoutLogin());
            return read.isProblem() || read.isSuccess();
        } catch (IOException notAStore) {
            return false;
        }
    }

    private CommandFailure notReachable(Request request, boolean isBusy, List<String> reasons) {
        List<String> lines = new ArrayList<>(reasons);
        lines.addFirst("The store " + name + (isBusy ? " has too many requests. Try again later." : " is not reachable.")
                + (request.isRead() ? "" : " Nothing was changed."));
        return new CommandFailure(ExitCode.NOT_REACHABLE, lines, Json.MISSING);
    }

    private CommandFailure withoutLeader(Request request, List<String> reasons) {
        List<String> lines = new ArrayList<>(reasons);
        lines.addFirst("The store " + name + " has no leader. It has probably lost the majority of its members."
                + (request.isRead() ? "" : " Nothing was changed."));
        lines.add("raft-config status shows the members. Until they are back, get, list and export work with --local.");
        return new CommandFailure(ExitCode.NOT_REACHABLE, lines, Json.MISSING);
    }

    private static CommandFailure unknown(Request request, List<String> reasons, Json laterProblem) {
        List<String> lines = new ArrayList<>(reasons);
        lines.addFirst("The outcome is unknown: the change may have been made. To check, run: " + request.howToCheck());
        if (!laterProblem.isMissing()) {
            lines.add("The store rejected the retry: " + Response.messageOf(laterProblem.as(ProblemView.class)));
        }
        return new CommandFailure(ExitCode.OUTCOME_UNKNOWN, lines, Json.MISSING);
    }

    private static List<String> lines(Map<String, String> reasons, int crashes) {
        List<String> lines = new ArrayList<>();
        reasons.forEach((address, reason) -> lines.add("! " + address + ": " + reason));
        if (crashes > 0) {
            lines.add("This large request may have caused the failure, so it is tried at no more than one other address. "
                    + "Before you send it again, run: raft-config status");
        }
        return lines;
    }

    /** The {@link System#nanoTime} until which a request that begins now is repeated. */
    public long deadline() {
        return System.nanoTime() + timeout().toNanos();
    }

    private static long later(long nanos, long otherNanos) {
        return nanos - otherNanos > 0 ? nanos : otherNanos;
    }

    private static void pause() {
        pauseUntil(System.nanoTime() + PAUSE.toNanos());
    }

    private static void pauseUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }
}
