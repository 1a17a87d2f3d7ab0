import type { RuleMatch } from '../engine/define-rule.ts'
import { evidenceFrom } from '../engine/evidence.ts'
import { installsAgentAtBoot, parseProperty } from '@steward/pve-format'
import { memoizeByObject } from '@steward/verdicts/memoize'
import { isMissingInput, type GuestConfig, type RuleInput, type RuleInputs } from '../engine/rule-input.ts'
import { agentEnabled, disksOf } from './guest-config.ts'
import { findIgnoredShutdown } from './ignored-shutdown.ts'
import { guestMatch, isRunning } from './inspected-guests.ts'
import { scanVms } from './scan-configs.ts'

const startUpSec = 180
/** Cloud-init upgrades all packages before it installs the agent. */
const firstBootSec = 900
/** A new VM with an image in its CD drive is being installed, and has no agent yet. */
const installSec = 86_400
const enabled = scanVms((config) => (agentEnabled(config) ? { installingUntil: installingUntil(config) } : null))

function installingUntil(config: GuestConfig): number {
  const hasDisc = disksOf(config).some((disk) => disk.role === 'cdrom' && disk.storage !== null)
  const madeAt = Number(parseProperty(config.values['meta'] ?? '').options['ctime'] ?? 0)
  return hasDisc ? madeAt + installSec : 0
}
const silentOf = memoizeByObject(
  (agents: RuleInput['agents']) => new Map([...agents.read].filter(([, agent]) => !agent.value.answers)),
)

/**
 * Only a ping some time after the start counts, because a booting guest does not respond either. `isSinceStart`: nothing
 * shows that the VM has booted, and either its agent answered before that start or its counters show no system.
 */
export function silentAgents(
  facts: Pick<RuleInput, 'guests' | 'guestConfigs' | 'agents' | 'tasks'> & Pick<RuleInputs, 'observed'>,
  now: number,
): { isSinceStart: boolean; match: RuleMatch }[] {
  const silent = silentOf(facts.agents)
  if (silent.size === 0) return []
  return enabled(facts).flatMap(({ item, held }) => {
    const agent = silent.get(item.guest.id)
    const { startedAt } = item.guest
    if (!agent || !isRunning(item) || now < held.installingUntil) return []
    // A frozen QEMU passes nothing on to the agent, and has its own problem.
    if (item.guest.frozen) return []
    if (
      startedAt === null ||
      agent.readAt - startedAt <= (installsAgentAtBoot(item.config.values) ? firstBootSec : startUpSec)
    )
      return []
    // The guest was not running at the time of the ping, which says nothing about its agent.
    if (/VM \d+ (is )?not running/.test(agent.value.message ?? '')) return []
    // A guest stops its agent early in a shutdown, even if the shutdown then hangs.
    const shutdown = findIgnoredShutdown(item.guest, facts.tasks.value)
    if (shutdown && agent.value.since >= shutdown.startedAt) return []
    const answeredAt = isMissingInput(facts.observed)
      ? undefined
      : facts.observed.value.agentAnsweredAt?.get(item.guest.id)
    const lacksSystem = answeredAt === undefined && agent.value.lacksSystem === true
    const isSinceStart = (lacksSystem || (answeredAt ?? Infinity) < startedAt) && item.guest.pageCheck?.state !== 'up'
    return [
      {
        isSinceStart,
        match: guestMatch(item, ['agent'], {
          params: isSinceStart && lacksSystem ? { context: 'unwritten' } : {},
          evidence: [evidenceFrom(agent, 'agent ping', agent.value.message)],
        }),
      },
    ]
  })
}
