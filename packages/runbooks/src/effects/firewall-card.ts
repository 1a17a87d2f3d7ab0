import type { RunCheck } from '@steward/contracts'
import { cardsOf, isSwitchOn } from '@steward/verdicts/firewall'
import type { Act } from '../acts.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { checkLockout } from '../shared/firewall/lockout.ts'
import { findFirewallTarget, readFirewallConfig } from '../shared/firewall/read-config.ts'

/** `firewall=1` on an existing card puts its guest's rules into effect, whichever runbook or undo writes it. */
export async function firewallCardChecks(act: Act | null, pve: PveReader): Promise<RunCheck[]> {
  if (act?.kind !== 'pve' || act.at || typeof act.path !== 'string') return []
  const vmid = Number(/\/(?:qemu|lxc)\/(\d+)\/config$/.exec(act.path)?.[1])
  const lines = Object.entries(act.parameters).flatMap(([key, line]) => (typeof line === 'string' ? [[key, line]] : []))
  const keys = cardsOf(Object.fromEntries(lines)).flatMap(({ key, isOn }) => (isOn ? key : []))
  if (!vmid || keys.length === 0) return []
  const [scope, hosts] = [`guest/${vmid}`, await pve.firewall.hosts()]
  const target = findFirewallTarget(scope, hosts)
  const options = target && (await readFirewallConfig(pve, target, ['options']).catch(nullIfUnreadable))
  if (!options || (!isSwitchOn(scope, options) && pve.self.vmid !== vmid)) return []
  return checkLockout(pve, { ...hosts, configs: {} }, scope, (before) => [
    {
      ...before,
      guests: before.guests.map((guest) =>
        guest.vmid === vmid
          ? {
              ...guest,
              cards: guest.cards?.map((card) => ({ ...card, isOn: card.isOn || keys.includes(card.key) })) ?? null,
            }
          : guest,
      ),
    },
  ])
}
