import type { PlannedGuest, RunCheck } from '@steward/contracts'
import { toParams } from '@steward/messages'
import type { ConfigValues } from '@steward/pve-format'
import { addressedCardsOf, type NetworkFault } from '@steward/verdicts/dependencies'
import { warn } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'

/** The checks and rules that say the same, from fresh readings or with a field to correct. */
const saidBy: Partial<Record<NetworkFault['id'], RegExp>> = {
  'bridge-missing': /bridge/,
  'card-disconnected': /hand-over\.standby/,
  'mac-duplicate': /hand-over\.standby/,
  'address-duplicate': /address-|restore\.twice/,
  'gateway-missing': /no-gateway|gateway-missing/,
  'gateway-outside-subnet': /gateway-outside/,
}

const networkOf = (config: ConfigValues | null): string =>
  JSON.stringify(Object.entries(config ?? {}).filter(([key]) => /^(net\d|ipconfig|nameserver)/.test(key)))

export const changesNetwork = ({ before, after }: PlannedGuest): boolean => networkOf(before) !== networkOf(after)

/** What other guests have to do without while this one is off or cut off. */
export const dependentChecks = (vmid: number, pve: PveReader): RunCheck[] =>
  pve.safety.dependents(vmid).map(({ service, name, names, isCertain }) => ({
    ...warn(
      `dependents-${service}`,
      names.length === 0
        ? say('safety.hidden-dependents', { name })
        : say(`safety.${isCertain ? 'takes' : 'may-take'}-${service}`, {
            name,
            count: names.length,
            names: [...names.slice(0, 5), ...(names.length > 5 ? ['…'] : [])].join(', '),
          }),
    ),
    advisory: true,
  }))

const isCutOff = (config: ConfigValues): boolean =>
  addressedCardsOf(config).every(({ isDisconnected }) => isDisconnected)

/** What a diagnosis would say about these guests' networks afterwards, once for all that share a fault. */
export function networkChecks(
  guests: readonly PlannedGuest[],
  others: readonly RunCheck[],
  pve: PveReader,
): RunCheck[] {
  const faults = guests.flatMap((guest) =>
    pve.safety
      .networkForecast(guest)
      // A copy is disconnected on purpose, and the planned one still has the MAC address of its source.
      .filter(
        ({ id }) => guest.before !== null || !['card-disconnected', 'mac-duplicate', 'address-duplicate'].includes(id),
      )
      .filter(({ id }) => !others.some(({ says, problem }) => saidBy[id]?.test(`${says.key} ${problem?.rule}`))),
  )
  return [
    ...[...new Map(faults.map((fault) => [fault.id, fault])).values()].map(({ id, title, detail }): RunCheck => ({
      ...warn(
        `network-${id}`,
        say('safety.network-fault', { ...toParams('title', title), ...toParams('detail', detail) }),
      ),
      advisory: true,
    })),
    ...guests.flatMap(({ vmid, before, after }) =>
      before && !isCutOff(before) && isCutOff(after) ? dependentChecks(vmid, pve) : [],
    ),
  ]
}
