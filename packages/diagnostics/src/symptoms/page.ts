import {
  addTunDevice,
  enableFeature,
  enableNestingAndReboot,
  growDisk,
  openConsole,
  openGuest,
  rebootGuest,
  restartComposeService,
  setWebPage,
  showBlockingRule,
} from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import {
  isLoopback,
  canonicalNetwork,
  formatDisplaySize,
  isPrivateAddress,
  isPveTrue,
  normalizeAddress,
  type GuestInspection,
} from '@steward/pve-format'
import { devicesOf, failedResolverOf, guestsAt, isSameAddress } from '@steward/verdicts/dependencies'
import { endpointAt, evaluateConnection, withoutPrefix } from '@steward/verdicts/firewall'
import { cpuTypeOf, genericCpuRepairs } from './cpu-type.ts'
import { hasJustStarted, isAgentAwaited, lacksNesting, type SymptomFacts } from './facts.ts'
import { deciderLine } from './network/firewall.ts'
import { isOwnPage } from './network/observations.ts'
import {
  cause,
  failed,
  failedOr,
  notChecked,
  notInUse,
  ok,
  repairProvider,
  repairsFor,
  withoutConsequences,
  type Cause,
  type Checks,
  type Outcome,
  type Strength,
} from './result.ts'
import { moreMemory } from './slow/memory.ts'
import { mib, nameOf, percentOf, text, localize } from './text.ts'

type Page = NonNullable<SymptomFacts['page']> & { evidence: string[] }

function checkName(facts: SymptomFacts, { host, address, failure, status, evidence }: Page): Outcome {
  if (normalizeAddress(host)) return notInUse(text(host))
  if (failure !== 'name-not-found')
    return address || status !== null
      ? ok(address ? text(address) : localize('found'), text(host))
      : notChecked(text(host))
  const { id = '', provider } = failedResolverOf(facts.resolvers ?? [], facts.guest, facts.topology) ?? {}
  const result = localize(`page.${failure}`)
  if (!provider) return failed(result, cause('page-name-not-found', 'certain', { host }, { evidence }))
  const more = { evidence, repairs: repairProvider(provider, facts.topology), impact: 'page' } as const
  return failed(result, cause('dns-guest-down', 'certain', { other: nameOf(provider), address: id }, more))
}

/** Only for a link by address: a name has to be corrected on its DNS server. */
function linkRepairs({ guest, page }: SymptomFacts, address: string): Repair[] {
  const host = canonicalNetwork(address)
  if (!page || !normalizeAddress(page.host) || !host || !isPrivateAddress(host)) return []
  return setWebPage(guest.vmid, page.url.replace(page.host, host.includes(':') ? `[${host}]` : host), host)
}

function checkRoute(facts: SymptomFacts, { host, address, status, failure, evidence }: Page): Outcome {
  if (status !== null || failure === 'refused' || failure === 'tls') return ok(localize('reachable'))
  const { guest, topology } = facts
  const actual = devicesOf(facts)?.flatMap(({ addresses }) => addresses) ?? []
  const others = address ? guestsAt(address, topology).filter(({ vmid }) => vmid !== guest.vmid) : []
  const result = localize('unreachable')
  if (address && !isOwnPage(facts) && others[0] && others.every(({ state }) => state === 'failed')) {
    const more = { evidence, repairs: repairProvider(others[0], topology) }
    return failed(result, cause('page-proxy-down', 'certain', { other: nameOf(others[0]), address }, more))
  }
  if (
    address &&
    actual[0] &&
    others.length === 0 &&
    isPrivateAddress(address) &&
    !actual.some((mine) => isSameAddress(mine, address))
  ) {
    const own = withoutPrefix(
      actual.find((mine) => mine.includes(':') === address.includes(':') && isPrivateAddress(mine)) ?? actual[0],
    )
    const more = { evidence, repairs: [...linkRepairs(facts, own), ...repairsFor(guest, [openGuest])] }
    return failed(result, cause('page-address-changed', 'likely', { address, actual: own }, more))
  }
  if (hasJustStarted(facts) || isAgentAwaited(facts)) return notChecked(localize('still-starting'))
  // A firewall that rejects can also answer "no route".
  if (failure !== 'no-route' || facts.inside?.gateways?.some(({ answers }) => answers)) return notChecked()
  return failed(result, cause('page-no-route', 'certain', { host }, { evidence }))
}

function checkFirewall({ firewall, guest }: SymptomFacts, { address, source, port, status }: Page): Outcome {
  const allowed = ok(localize('port-allowed', { port }))
  if (status !== null) return allowed
  if (!firewall || !address) return notChecked()
  const ends = { from: endpointAt(firewall, source), to: endpointAt(firewall, address) }
  if (ends.to.scope === null) return notChecked()
  const { answer, by } = evaluateConnection(firewall, { ...ends, protocol: 'tcp', port })
  if (answer !== 'no') return answer === 'yes' ? allowed : notChecked()
  const more = { evidence: [deciderLine(by)], repairs: repairsFor(guest, [showBlockingRule], { port }) }
  return failed(localize('port-blocked', { port }), cause('page-firewall', 'certain', { port }, more))
}

/** A fault inside explains a page that is reached and fails. Otherwise it is only worth knowing. */
const strengthInside = ({ page }: SymptomFacts): Strength => (page?.opens === false ? 'likely' : 'aside')

function checkSpace(facts: SymptomFacts): Outcome {
  const { guest, inside, status } = facts
  // PVE's figure counts the 5 % that ext4 reserves for the node's root as free.
  const usable = guest.config['rootfs']?.includes('subvol') ? 1 : 0.95
  const ofContainer =
    guest.kind === 'lxc' && status?.disk && status.maxdisk
      ? [{ mount: '/', used: status.disk, max: Math.max(status.disk, Math.round(status.maxdisk * usable)) }]
      : []
  const all =
    inside?.fileSystems ??
    (facts.fileSystems ?? ofContainer).map(({ mount, used, max }) => ({
      mount,
      totalBytes: max,
      freeBytes: max - used,
      freeInodes: null,
    }))
  const relevant = all.filter(({ mount, totalBytes }) => totalBytes > 0 && !mount.startsWith('/boot'))
  if (relevant.length === 0) return notChecked()
  const causes = relevant.flatMap(({ mount, totalBytes, freeBytes, freeInodes }) => {
    // From outside, the few blocks that a file system keeps for itself look free.
    const isFull = freeBytes < Math.min(totalBytes * (inside?.fileSystems ? 0.01 : 0.04), 32 * mib)
    if (!isFull && freeInodes !== 0) return []
    const more = {
      evidence: [`${mount}: ${formatDisplaySize(totalBytes - freeBytes)} / ${formatDisplaySize(totalBytes)}`],
      repairs: repairsFor(guest, [growDisk, openConsole]),
    }
    return cause(isFull ? 'file-system-full' : 'inodes-exhausted', strengthInside(facts), { mount }, more)
  })
  const used = Math.max(...relevant.map(({ freeBytes, totalBytes }) => percentOf(1 - freeBytes / totalBytes)))
  return failedOr(causes, ok(localize('percent-used', { used })))
}

/** These fail on many healthy guests, or have a check of their own. */
const systemService =
  /^(systemd-|cloud-|apt-|dnf-|e2scrub|fwupd|motd-news|logrotate|man-db|openipmi|smart|auditd|apparmor|kdump|ifupdown|networking|NetworkManager|console-|keyboard-|user@|grub-|steward-update-)|getty|\.(mount|socket)$/

/** What a container lacks, by the words of the service that has failed. */
function missingFeatureOf(log: readonly string[], { guest }: SymptomFacts): 'keyctl' | 'fuse' | '/dev/net/tun' | null {
  const lacks = (words: RegExp, setting: RegExp) =>
    guest.kind === 'lxc' &&
    log.some((line) => words.test(line)) &&
    !setting.test(Object.values(guest.config).join('\n'))
  if (lacks(/session key|keyring|keyctl/i, /keyctl=1/) && isPveTrue(guest.config['unprivileged'])) return 'keyctl'
  if (lacks(/\/dev\/fuse|fuse: device not found/, /fuse=1|\/dev\/fuse/)) return 'fuse'
  return lacks(/\/dev\/net\/tun/, /\/dev\/net/) ? '/dev/net/tun' : null
}

/** Docker's daemon may run without nesting, but it cannot start a container. */
const dockerCauses = (facts: SymptomFacts): Cause[] =>
  lacksNesting(facts) &&
  !facts.guest.config['lxc.apparmor.profile']?.includes('unconfined') &&
  facts.inside?.attachments?.processes.some(({ name }) => name === 'dockerd')
    ? [
        cause(
          'service-needs-nesting',
          strengthInside(facts),
          { service: 'docker' },
          { repairs: enableNestingAndReboot(facts.guest.vmid) },
        ),
      ]
    : []

function serviceCause(
  facts: SymptomFacts,
  { name, exitStatus, signal, log, compose }: NonNullable<GuestInspection['failedServices']>[number],
): Cause {
  const [strength, type] = [strengthInside(facts), cpuTypeOf(facts)]
  const withRepairs = (repairs: Repair[]) => ({
    evidence: [...new Set(log)],
    repairs: [...repairs, ...repairsFor(facts.guest, [openConsole])],
  })
  if (
    signal === 4 ||
    exitStatus === 132 ||
    log.some((line) => /requires a CPU with|CPU does not support|Illegal instruction/.test(line))
  )
    return cause(
      'service-needs-cpu-feature',
      strength,
      { service: name, type },
      withRepairs(type === 'host' ? [] : genericCpuRepairs(facts, true)),
    )
  // 226 is systemd's status for a namespace that it could not set up.
  if (lacksNesting(facts) && (exitStatus === 226 || /^(docker|containerd|podman)\b/.test(name)))
    return cause(
      'service-needs-nesting',
      strength,
      { service: name },
      withRepairs(enableNestingAndReboot(facts.guest.vmid)),
    )
  const feature = missingFeatureOf(log, facts)
  if (feature)
    return cause(
      'service-needs-feature',
      strength,
      { service: name, feature },
      withRepairs(
        feature === '/dev/net/tun' ? addTunDevice(facts.guest.vmid) : enableFeature(facts.guest.vmid, feature),
      ),
    )
  if (log.some((line) => /oom.kill/i.test(line)))
    return cause(
      'service-out-of-memory',
      strength,
      { service: name },
      withRepairs(moreMemory(facts.guest, { reboot: true })),
    )
  const message = compose?.logLine ?? log.at(-1) ?? (signal ? `signal ${signal}` : `exit status ${exitStatus ?? '?'}`)
  if (facts.guest.config['lxc.idmap'] !== undefined && /Permission denied|EACCES/.test(message))
    return cause(
      'service-denied-with-idmap',
      strength,
      { service: name, message, vmid: facts.guest.vmid },
      withRepairs([]),
    )
  if (compose)
    return cause(
      `compose-service-${compose.state}`,
      strength,
      { service: name, message: log.length > 0 || signal || exitStatus !== null ? message : localize('none') },
      withRepairs(restartComposeService(facts.guest.vmid, compose)),
    )
  // A service that was killed from outside starts again; one with an error of its own would only repeat it.
  return cause(
    'service-failed',
    strength,
    { service: name, message },
    withRepairs(signal === 9 ? repairsFor(facts.guest, [rebootGuest]) : []),
  )
}

function checkService(facts: SymptomFacts, page: Page | undefined): Outcome {
  const { guest, inside } = facts
  const services = (inside?.failedServices ?? [])
    .filter(({ name, compose }) => compose ?? !systemService.test(name))
    .slice(0, 3)
  const causes = [...dockerCauses(facts), ...services.map((service) => serviceCause(facts, service))]
  const healthy = inside?.failedServices ? ok(localize('none-has-failed')) : notChecked()
  if (!page || page.status !== null || !inside?.listeners || !isOwnPage(facts)) return failedOr(causes, healthy)
  const { port, failure } = page
  const sockets = inside.listeners.filter((socket) => socket.port === port)
  const evidence = [
    ...page.evidence,
    ...inside.listeners.slice(0, 8).map((socket) => `LISTEN ${socket.address} ${socket.port}`),
  ]
  const more = { evidence, repairs: repairsFor(guest, [openConsole]) }
  if (
    sockets[0] &&
    !sockets.some(({ address }) => ['0.0.0.0', '::', page.address].some((any) => isSameAddress(any, address)))
  )
    return failedOr([cause('page-loopback-only', 'certain', { port, address: sockets[0].address }, more)], healthy)
  // A service that hangs leaves a request unanswered: it does not say "no route".
  if (sockets.length > 0 && failure === 'no-route') return healthy
  // Docker keeps a published port open for a container that does not work.
  if (services.some(({ compose }) => compose)) return failedOr(causes, healthy)
  if (sockets.length > 0)
    return failure === 'tls' || inside.gateways?.some(({ answers }) => answers === false)
      ? healthy
      : failedOr(
          [
            cause(
              'page-unanswered',
              'likely',
              { port },
              { evidence, repairs: repairsFor(guest, [openConsole, rebootGuest]) },
            ),
          ],
          healthy,
        )
  if (causes.length > 0 || hasJustStarted(facts)) return failedOr(causes, notChecked())
  const ports = [
    ...new Set(inside.listeners.filter(({ address }) => !isLoopback(address)).map((socket) => socket.port)),
  ]
  // With a web server on another port, the link or the service's settings are wrong, and a reboot changes neither.
  const hasMoved = ports.some((other) => [80, 443, 3000, 5000].includes(other) || (other >= 8000 && other <= 9000))
  const values = { port, ports: ports.slice(0, 10).join(', ') || localize('none') }
  return failedOr(
    [
      cause('page-port-closed', 'certain', values, {
        evidence,
        repairs: repairsFor(guest, hasMoved ? [openGuest, openConsole] : [rebootGuest, openConsole]),
      }),
    ],
    healthy,
  )
}

function checkResponse(facts: SymptomFacts, { opens, status, failure, host, port, evidence }: Page): Outcome {
  if (opens) return ok(localize('opens'), text(`HTTP ${status}`))
  if (hasJustStarted(facts)) return notChecked(localize('still-starting'))
  const more = { evidence, repairs: repairsFor(facts.guest, [openConsole]) }
  if (status !== null) return failed(text(`HTTP ${status}`), cause('page-http-error', 'certain', { status }, more))
  const result = localize(`page.${failure ?? 'other'}`)
  if (failure === 'no-route' && facts.inside)
    return failed(result, cause('page-no-route', 'likely', { host }, { evidence }))
  if (failure !== 'refused' && failure !== 'tls') return failed(result)
  return failed(result, cause(failure === 'tls' ? 'page-tls' : 'page-refused', 'certain', { port }, more))
}

/** Follows the path from the page's name to its response. Without a page, it still looks for faults inside. */
export function checkPage(facts: SymptomFacts): Checks {
  if (!facts.page)
    return [
      ['space', checkSpace(facts)],
      ['service', checkService(facts, undefined)],
      ['page', facts.row.webPage === null ? notInUse(localize('none-confirmed')) : notChecked()],
    ]
  const page: Page = {
    ...facts.page,
    evidence: [`GET ${facts.page.url}: ${facts.page.status ?? facts.page.failure}`],
  }
  const firewall = checkFirewall(facts, page)
  return withoutConsequences([
    ['name', checkName(facts, page)],
    ['route', firewall.state === 'failed' ? notChecked() : checkRoute(facts, page)],
    ['firewall', firewall],
    ['space', checkSpace(facts)],
    ['service', checkService(facts, page)],
    ['page', checkResponse(facts, page)],
  ])
}
