import type { ManualStep, RebuildGuest, RebuildSummary } from '@steward/contracts'
import type { LostDisks, SavedSettings } from '@steward/pve-format'
import type { StepRecord } from '../engine/record.ts'
import type { Json } from '../text.ts'
import { hasName } from './guests/backups.ts'
import { withSavedConfigs, savedConfigsIn } from './guests/config-file.ts'
import { isReleased, type GuestPlan } from './guests/read.ts'
import { linesOfDifference } from './leftovers.ts'
import type { Readings, Work } from './read.ts'

const maxBackupsOffered = 10

function toGuest(guest: GuestPlan, { ha, haHolds }: Work, all: readonly StepRecord[]): RebuildGuest {
  const { formerVmid, vmid, kind, name, way, restore, obstacles } = guest
  const isStartedByHa = ha.some((plan) => plan.vmid === vmid && plan.resume?.to?.['state'] === 'started')
  const own = new RegExp(`^(?:guests|backups|start|firewall|cluster)-(?:[a-z]+|write-\\d+)-${vmid}$`)
  const steps = all.filter(({ id }) => own.test(id))
  const { volume, takenAt } = steps.find(({ id }) => id.includes('-choose-'))?.outputs ?? {}
  const isBack = steps.some(({ id, proven }) => proven && id.includes('-check-'))
  return {
    formerVmid,
    vmid,
    kind,
    name,
    way,
    backup: volume && takenAt ? { volid: volume, takenAt } : (restore?.backup ?? null),
    backups: guest.backups.filter(hasName).slice(0, maxBackupsOffered),
    starts: isReleased(guest) && (guest.wasRunning || isStartedByHa),
    isBack,
    hasUnseenDisks: guest.hasUnseenDisks === true && !isBack,
    movesBack: way === 'elsewhere' && haHolds.some(({ vmids }) => vmids.includes(vmid)),
    obstacles: [...steps.flatMap(({ state, problem }) => (state === 'failed' && problem) || []), ...obstacles],
    notes: [...guest.notes, ...steps.flatMap(({ state, problem }) => (state === 'done' && problem) || [])],
  }
}

type Described = { runbook: string; facts: Json; steps: readonly StepRecord[]; manual?: ManualStep | undefined }

const readingsOf = ({ runbook, facts }: Pick<Described, 'runbook' | 'facts'>): Readings | null =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- readings belong to the runbook that has read them
  runbook === 'node-rebuild' ? (facts as Readings | null) : null

export const lostDisksAfter = (run: Pick<Described, 'runbook' | 'facts'>): LostDisks[] =>
  (readingsOf(run)?.work?.guests ?? []).flatMap(({ vmid, name, way, isListed, restore, volumes: { lost, kept } }) =>
    lost.length > 0 && !restore && (isListed || way === 'disks')
      ? { vmid, name, volumes: lost, isWhollyLost: way === 'lost' && kept.length === 0 }
      : [],
  )

/**
 * What a plan or a run of a rebuild shows besides its steps; nothing for other runbooks. The saved settings fill in what
 * the run does not store.
 */
export async function describeRebuild(
  { runbook, facts, steps, manual }: Described,
  readSaved: (installation: string, writtenVmids: readonly number[]) => Promise<SavedSettings | null>,
): Promise<{ rebuild?: RebuildSummary; manual?: ManualStep }> {
  const readings = readingsOf({ runbook, facts })
  if (!readings?.saved) return {}
  const { work, joinAt } = readings
  const written = manual?.commands.flatMap((command) => (command.kind === 'node' ? savedConfigsIn(command.line) : []))
  const saved = await readSaved(readings.saved.installation, written ?? [])
  const rebuild: RebuildSummary = {
    ...readings.saved,
    joinAt,
    storages: (work?.storages ?? []).map(({ id, type, location, disks, state, needs }) => ({
      id,
      type,
      location,
      disks,
      state,
      needs,
    })),
    targets: (work?.storages ?? []).flatMap(({ id, isUsable, content }) =>
      isUsable && content.some((type) => type === 'images' || type === 'rootdir') ? id : [],
    ),
    guests: work?.guests.map((guest) => toGuest(guest, work, steps)) ?? [],
    todo: work?.todo ?? [],
    files: (work?.files ?? []).flatMap((file) =>
      saved ? { path: file.path, isCompared: file.isCompared, lines: linesOfDifference(file, saved) } : [],
    ),
  }
  if (!manual || !saved) return { rebuild }
  const commands = manual.commands.map((command) =>
    command.kind === 'node' ? { ...command, line: withSavedConfigs(command.line, saved) } : command,
  )
  return { rebuild, manual: { ...manual, commands } }
}
