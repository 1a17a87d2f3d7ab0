import type { GuestWithoutMetrics } from '@steward/contracts'
import { isVersionAtLeast, isSettingEnabled, parseStartup } from '@steward/pve-format'
import { hasCrashed } from '@steward/verdicts'
import { agentEnabled } from '../helpers/guest-config.ts'
import type { HaHandling } from './ha-handling.ts'

export type ShutdownForecastInputs = {
  guest: GuestWithoutMetrics
  /** null if the configuration could not be read. */
  config: Readonly<Record<string, string>> | null
  /** null if the agent was not checked. */
  agentAnswers: boolean | null
  /** null if the HA status was not read. */
  ha: HaHandling | null
  /** The PVE version, such as "9.2.11"; null if it is unknown. */
  version: string | null
  /** How many minutes ago the guest ignored a shutdown; null if it did not, or has been restarted since. */
  ignoredMinutesAgo?: number | null
}

/**
 * The expected result of a shutdown:
 * - `works`: the agent responds.
 * - `likely`: PVE uses ACPI, which usually works.
 * - `may-hang`: nothing shows that the guest will react.
 * - `refused`: PVE would refuse it.
 * - `forced`: HA ends every shutdown with a stop.
 */
export type ShutdownForecast = {
  will: 'works' | 'likely' | 'may-hang' | 'refused' | 'forced' | 'unknown'
  why: string
  waitsSec: number | null
  params: Readonly<Record<string, string | number>>
}

const defaultWaitSec = 60
/** Before qemu-server 8.3.4, PVE waited ten minutes for an agent that does not answer, without trying ACPI. */
const oldAgentWaitSec = 600

export function forecastShutdown(facts: ShutdownForecastInputs): ShutdownForecast {
  const { guest, config, agentAnswers, ha } = facts
  const say = (
    will: ShutdownForecast['will'],
    why: string,
    waitsSec: number | null = null,
    params: ShutdownForecast['params'] = {},
  ): ShutdownForecast => ({ will, why, waitsSec, params })
  if (guest.state === 'unknown') return say('unknown', 'state-unknown')
  if (guest.state === 'stopped') return say('refused', 'not-running')
  if (guest.state === 'paused' || guest.state === 'prelaunch' || guest.state === 'suspended')
    return say('refused', 'paused')
  if (guest.lock !== null && guest.lock !== 'suspended') return say('refused', 'locked', null, { lock: guest.lock })
  if (ha === 'error') return say('refused', 'ha-error')
  if (ha === 'dead' || ha === 'frozen') return say('may-hang', `ha-${ha}`)
  if (ha === 'managed') return say('forced', 'ha', waitOf(config))
  if (facts.ignoredMinutesAgo !== null && facts.ignoredMinutesAgo !== undefined)
    return say('may-hang', 'ignored-before', waitOf(config), { minutes: facts.ignoredMinutesAgo })
  if (guest.kind === 'lxc') return say('likely', 'container', waitOf(config) * 2)
  if (hasCrashed(guest.state)) return say('may-hang', 'crashed', waitOf(config))
  if (guest.state === 'io-error') return say('may-hang', 'io-error', waitOf(config))
  if (config === null) return say('unknown', 'config-unread')
  if (!agentEnabled({ values: config, pending: [] }))
    return !isSettingEnabled(config, 'acpi')
      ? say('may-hang', 'acpi-off', waitOf(config))
      : say('likely', 'acpi', waitOf(config))
  if (agentAnswers === true) return say('works', 'agent-answers', waitOf(config))
  if (agentAnswers === null) return say('likely', 'agent-not-asked', waitOf(config))
  return agentFallsBack(facts.version)
    ? say('may-hang', 'agent-silent', waitOf(config) + 3)
    : say('may-hang', 'agent-silent-old', config['startup'] === undefined ? oldAgentWaitSec : waitOf(config))
}

/**
 * A guest's shutdown timeout in seconds. `startup: order=3,down=600` replaces PVE's default of 60 (qemu-server:
 * src/PVE/QemuServer.pm).
 */
function waitOf(config: Readonly<Record<string, string>> | null): number {
  const down = Number(parseStartup(config?.['startup']).down)
  return Number.isFinite(down) && down > 0 ? down : defaultWaitSec
}

/** PVE falls back to ACPI since qemu-server 8.3.4, in the updates of PVE 8.3. */
const agentFallsBack = (version: string | null): boolean => version === null || isVersionAtLeast(version, '8.4')
