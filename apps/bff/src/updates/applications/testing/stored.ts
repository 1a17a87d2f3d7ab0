import { listApplications, type PveReader } from '@steward/runbooks'

/** `undecided`: an update whose check had no result. The simulator has already run its jobs, with this ID. */
export type StoredApplication = { vmid: number; undecided?: { name: string; label: string; id: string } }

/** Stores what a check, and an earlier update, would have left in Steward. */
export async function storeApplications(pve: PveReader, { vmid, undecided }: StoredApplication): Promise<void> {
  const guest = await pve.guest.find(vmid)
  const found = guest && (await listApplications(guest, pve, { asksRegistries: true }))
  if (!guest || !found || !('listing' in found)) throw new Error(`guest ${vmid} has no applications`)
  const project = found.listing.projects.find(({ name }) => name === undecided?.name)
  if (!undecided || !project) return
  const { name, label, id } = undecided
  const images = (await pve.applications.job(guest, id, 'pull'))?.images ?? []
  const ports = project.containers.flatMap((container) => container.ports.map(({ port }) => port))
  const before = { units: [], ports, containers: [], webPage: null }
  const { coverage } = project
  await pve.guestUpdate.saveReport(vmid, {
    label,
    application: {
      name,
      coverage,
      rollsBack: false,
      pull: 'succeeded',
      revert: null,
      images,
      log: '',
      guestBefore: before,
    },
    packages: images.map(({ service, to }) => ({ name: service, from: null, to: to.digest ?? '', isSecurity: null })),
    digest: '',
    isHeldBack: false,
    before,
    savedAt: null,
    backup: null,
    install: { state: 'succeeded', remaining: null, needsReboot: null, log: '' },
    hasTriedBoot: false,
    wasRebooted: false,
    wasRestarted: false,
    rollback: null,
    verdicts: { check: { kind: 'unknown' } },
    isResolved: false,
  })
}
