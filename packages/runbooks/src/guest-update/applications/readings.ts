import {
  applicationNamePattern,
  type ApplicationPlan,
  type LeftAloneReason,
  type OnFailure,
  type RollbackCoverage,
  type TranslatableMessage,
} from '@steward/contracts'
import * as z from 'zod'
import { readRollback } from '../../guest/snapshot/rollback.ts'
import type { ListedProject, PveReader, StoredListing } from '../../pve-reader.ts'
import type { UpdateReport } from '../../reader/guest-update.ts'
import { applicationObstacle } from '../access.ts'
import { labelAt, mayExecuteIn, readSaveMethod, UpdateInput, type SharedReadings } from '../readings.ts'
import { rollsBackUnasked } from '../rollback-rule.ts'
import { holdsBack, lastInstalling, latestInstallations, needsUser } from '../report.ts'
import { imageStateOf, isActive, newerImagesOf, servicesOf, whyLeftAlone } from './describe.ts'

export const ProjectName = z.string().regex(applicationNamePattern)

export const ApplicationInput = UpdateInput.extend({
  name: ProjectName,
  onFailure: z.enum(['ask', 'roll-back']).optional(),
})
export type ApplicationInput = z.infer<typeof ApplicationInput>

/** What the last listing says about updating a project. */
export type ProjectFacts = Pick<ApplicationPlan, 'services' | 'coverage' | 'sharedTags'> & {
  leftAlone: LeftAloneReason | null
  tool: string | null
  /** null if there is enough room, or nothing is known about it. */
  missingRoom: { path: string; freeBytes: number; neededBytes: number } | null
}

export type ApplicationReadings = SharedReadings & {
  isEnabled: boolean
  /** The user may not look inside the guest. */
  isHidden: boolean
  obstacle: TranslatableMessage | null
  /** null if it is not listed, or the user may not look inside the guest. */
  project: ProjectFacts | null
  /** The application's own setting. */
  choice: OnFailure | null
  brokeBefore: boolean
  /** Its own last update waits for a decision. */
  isUndecided: boolean
  /** Another application of the guest whose failed update waits for a decision; empty for its packages. */
  undecided: string | null
}

/** Layers are unpacked beside their download, and the applications must still be able to write. */
const spareBytes = 500 * 1024 ** 2

export function factsOf(project: ListedProject, listing: StoredListing): ProjectFacts {
  const replaced = project.containers.filter((it) => isActive(it) && imageStateOf(it) === 'available')
  const sizes = new Map(replaced.map(({ image, imageBytes }) => [image, imageBytes ?? 0]))
  const neededBytes = [...sizes.values()].reduce((sum, bytes) => sum + bytes, spareBytes)
  const { dataRoot, imageStore = dataRoot } = listing
  const others = [
    ...listing.projects.filter((other) => other !== project),
    ...listing.containers.map((container) => ({ name: container.name, containers: [container] })),
  ]
  const withTag = (image: string) => image.replace(/^(?:docker\.io\/)?(?:library\/)?/, '').replace(/:latest$/, '')
  return {
    // Readings are stored with the run, which is no place for a guest's log.
    services: servicesOf(project).map((service) => ({ ...service, logLine: null })),
    coverage: project.coverage,
    sharedTags: others.flatMap(({ name, containers }) =>
      [...sizes.keys()].flatMap((image) =>
        containers.some((other) => withTag(other.image) === withTag(image)) ? { name, image } : [],
      ),
    ),
    leftAlone: whyLeftAlone(project, listing.hasCompose),
    tool: project.tool,
    missingRoom:
      imageStore && replaced.length > 0 && imageStore.freeBytes < neededBytes
        ? { path: imageStore.path, freeBytes: imageStore.freeBytes, neededBytes }
        : null,
  }
}

/** A rollback of that update would also undo this one, and on ZFS a newer snapshot prevents it. */
export function undecidedBeside(reports: readonly UpdateReport[], name: string): string | null {
  const other = latestInstallations(reports).find((report) => report.application?.name !== name && needsUser(report))
  return other ? (other.application?.name ?? '') : null
}

export async function readForApplication(
  { vmid, name }: Pick<ApplicationInput, 'vmid' | 'name'>,
  pve: PveReader,
): Promise<ApplicationReadings> {
  const [readings, stored, reports, ofPackages] = await Promise.all([
    readRollback(vmid, pve),
    pve.applications.stored(vmid),
    pve.guestUpdate.reports(vmid),
    pve.guestUpdate.stored(vmid),
  ])
  const { guest } = readings
  const mayAsk = guest?.kind === 'lxc' || mayExecuteIn(vmid, pve)
  const mayEnter = guest?.kind === 'lxc' ? pve.guestUpdate.mayEnterContainers : mayAsk
  const listing = mayEnter ? stored?.listing : null
  const project = listing?.projects.find((candidate) => candidate.name === name)
  const chosen = stored?.choices.find((choice) => choice.name === name)
  // An update that is still running has not failed, and the plan has to wait for it anyway.
  const ended = pve.guestUpdate.isUpdating(vmid) ? [] : reports
  const known: ApplicationReadings = {
    ...readings,
    today: labelAt(
      pve.now(),
      reports.filter(({ application }) => application?.name !== name),
    ),
    readAt: pve.now(),
    save: { kind: 'snapshot' },
    webPage: chosen?.webPage ?? null,
    isEnabled: stored !== null,
    isHidden: !mayEnter,
    obstacle: null,
    project: listing && project ? factsOf(project, listing) : null,
    choice: chosen?.onFailure ?? null,
    brokeBefore: holdsBack(lastInstalling(ended, name), project ? newerImagesOf(project) : []),
    isUndecided: latestInstallations(ended).some((report) => report.application?.name === name && needsUser(report)),
    undecided: undecidedBeside(ended, name),
  }
  if (!guest || !stored) return known
  const { values } = await pve.guest.config(guest)
  const save = await readSaveMethod(guest, values, ofPackages?.settings.backupStorage ?? null, pve)
  return {
    ...known,
    // The plan lists a missing permission by itself.
    obstacle: mayAsk ? await applicationObstacle(guest, pve) : null,
    save,
    // The listing may be a day old, and a moved disk or a new bind mount changes the method.
    project: known.project && { ...known.project, coverage: { ...known.project.coverage, method: save.kind } },
  }
}

export function onFailureOf(
  { onFailure }: Pick<ApplicationInput, 'onFailure'>,
  readings: ApplicationReadings,
  coverage: RollbackCoverage | undefined = readings.project?.coverage,
): OnFailure {
  if (!coverage) return 'ask'
  return rollsBackUnasked(readings, { chosen: onFailure ?? readings.choice, coverage }) ? 'roll-back' : 'ask'
}
