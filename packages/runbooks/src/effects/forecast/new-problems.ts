import type { PlannedGuest, RunCheck, TranslatableMessage } from '@steward/contracts'
import { parseDisks } from '@steward/pve-format'
import { inform, warn } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say, type RunMessageKey } from '../../say.ts'
import type { Step } from '../../step.ts'
import { changesNetwork, networkChecks } from './network.ts'
import { migratedGuests, plannedGuests } from './planned-guests.ts'
import { reusedAddressChecks } from './reused-addresses.ts'

/** Checks of runbooks that already say what a rule would. */
const equivalents: Readonly<Record<string, readonly RunMessageKey[]>> = {
  'ballooning-over-memory': ['memory.below-balloon'],
  'bridge-missing-on-node': ['card.no-bridge', 'card.no-vnet'],
  'cloud-init-disk-tiny': ['clone.disk-tiny'],
  'cloud-init-gateway-missing': ['clone.no-gateway'],
  'cloud-init-login-missing': ['clone.access-kept', 'clone.no-access'],
  'cloud-init-snippet-local': ['snippet.on-some'],
  'container-privileged': ['new.ct-privileged-risk'],
  'cpu-host-in-mixed-cluster': ['config.cpu-host'],
  'disk-cache-unsafe': ['setting.cache-unsafe'],
  'disk-excluded-from-backup': ['setting.not-backed-up'],
  'efi-disk-missing': ['setting.no-efi-disk'],
  'name-with-dot': ['rename.cloud-init'],
  'passthrough-pins-guest': ['device.pinned'],
  'template-agent-off': ['template.agent-none'],
  'vcpus-over-node': ['config.too-many-cores'],
  'vlan-tag-on-unaware-bridge': ['card.not-aware', 'card.no-port', 'card.long-name', 'card.vnet-tag'],
}

/** A new guest loses nothing by these problems yet, so its plan only says what comes next. */
const adviceForNewGuests: Readonly<Record<string, TranslatableMessage>> = {
  'guest-agent-off': say('new.install-agent'),
}

/** The rules whose problems a plan has announced. */
export const rulesStatedBy = (checks: readonly RunCheck[]): string[] =>
  checks.flatMap(({ says, problem }) =>
    problem?.id === null
      ? problem.rule
      : Object.keys(equivalents).filter((rule) => equivalents[rule]?.some((key) => key === says.key)),
  )

/** Names the problems that the rules would newly report after these steps, once for all guests that share one. */
export async function newProblemChecks(
  steps: readonly Step[],
  others: readonly RunCheck[],
  pve: PveReader,
): Promise<RunCheck[]> {
  const acts = steps.map(({ act }) => act)
  const guests = await plannedGuests(acts, {
    // An earlier step may still have to bring the guest to the node of its call.
    current: (guest) =>
      pve.safety
        .config(guest)
        .catch(() => pve.safety.knownConfigs().find(({ vmid }) => vmid === guest.vmid)?.values ?? null),
    ofSnapshot: (guest, name) => pve.guest.snapshotConfig(guest, name).catch(() => null),
    ofBackup: (place) => pve.storage.backupConfig(place).catch(() => null),
  })
  const problems = guests.flatMap((guest) => pve.safety.forecast(withThinVolumes(guest, pve)))
  const isSaid = (rule: string) =>
    others.some(({ says, problem }) => problem?.rule === rule || equivalents[rule]?.some((key) => key === says.key))
  const ofRules = [...new Map(problems.map(({ rule, params }) => [rule, params]))]
    .filter(([rule]) => !isSaid(rule))
    .map(([rule, params]): RunCheck => ({
      ...(adviceForNewGuests[rule] && guests.every(({ before }) => before === null)
        ? inform(`new-${rule}`, adviceForNewGuests[rule])
        : warn(`new-${rule}`, say('safety.new-problem', { rule }))),
      advisory: true,
      problem: { id: null, rule, params },
    }))
  const checks = [...reusedAddressChecks(guests, others, pve), ...ofRules]
  const withNewNetwork = [...guests.filter(changesNetwork), ...migratedGuests(acts, () => pve.safety.knownConfigs())]
  return [...checks, ...networkChecks(withNewNetwork, [...others, ...checks], pve)]
}

/** A linked clone on LVM-thin does not depend on its template, and its volumes do not name it. */
function withThinVolumes(guest: PlannedGuest, pve: PveReader): PlannedGuest {
  const after = { ...guest.after }
  for (const { key, storage, volume } of parseDisks(after))
    if (storage !== null && volume.includes('/') && pve.storage.kind(guest.node, storage) === 'lvmthin')
      after[key] = (after[key] ?? '').replace(/:[^,]*\//, ':')
  return { ...guest, after }
}
