import type { RollbackCoverage } from '@steward/contracts'
import type { ListedProject, StoredApplications, StoredListing } from '../../../pve-reader.ts'
import type { DockerContainer } from '../../../reader/application-reports.ts'
import type { ApplicationUpdate, UpdateReport } from '../../../reader/guest-update.ts'
import { gib, now } from '../../../testing/samples.ts'
import type { Situation } from '../../../testing/situation.ts'
import { newReport } from '../../report.ts'
import { install, label } from '../../testing/situations.ts'

export const container = (changes: Partial<DockerContainer> = {}): DockerContainer => ({
  name: 'notes-web-1',
  service: 'web',
  image: 'example/notes:latest',
  imageId: 'old',
  imageBytes: gib,
  version: '1',
  state: 'running',
  exitCode: 0,
  health: null,
  restarts: 0,
  uptimeSec: 9000,
  startsAtBoot: true,
  ports: [{ port: 8080, isLoopback: false, isWeb: true, status: 200 }],
  mounts: [],
  remoteDatabases: [],
  log: [],
  registry: { kind: 'digest', digest: 'd2', isNewer: true },
  ...changes,
})

export const exact: RollbackCoverage = { method: 'snapshot', covered: [], outside: [], others: [] }
export const onShare: RollbackCoverage = { ...exact, outside: [{ name: '/mnt/nas', reason: 'share', source: null }] }
export const shared: RollbackCoverage = {
  ...exact,
  others: [{ kind: 'application', name: 'wiki', startsAtBoot: true }],
}

export const project = (changes: Partial<ListedProject> = {}): ListedProject => ({
  name: 'notes',
  containers: [container()],
  files: 'unchanged',
  tool: null,
  isSteward: false,
  pages: [],
  coverage: exact,
  ...changes,
})

export const listing = (changes: Partial<StoredListing> = {}): StoredListing => ({
  projects: [project()],
  containers: [],
  hasCompose: true,
  dataRoot: {
    path: '/var/lib/docker',
    freeBytes: 10 * gib,
    fileSystems: [{ path: '/', type: 'ext4', source: '/dev/sda1', isOnVirtualDisk: true }],
  },
  otherServices: [],
  otherProcesses: [],
  listedAt: now,
  checkedAt: now,
  ...changes,
})

export const listed = (changes: Partial<StoredListing>, choices: StoredApplications['choices'] = []): Situation => ({
  'applications.stored': { choices, listing: listing(changes), obstacle: null },
})
export const withProject = (changes: Partial<ListedProject>): Situation => listed({ projects: [project(changes)] })

/** An update of `notes` that has recreated its service, and was not checked yet. */
export const report = (changes: Partial<UpdateReport> = {}, own: Partial<ApplicationUpdate> = {}): UpdateReport => ({
  ...newReport({
    label,
    packages: [{ name: 'web', from: '1', to: 'd2', isSecurity: null }],
    digest: '',
    isHeldBack: false,
  }),
  install,
  savedAt: now,
  application: {
    name: 'notes',
    coverage: exact,
    rollsBack: true,
    pull: 'succeeded',
    revert: null,
    images: [
      {
        service: 'web',
        image: 'example/notes:latest',
        from: { id: 'old', version: '1' },
        to: { id: 'new', version: '2', digest: 'd2' },
      },
    ],
    log: '',
    ...own,
  },
  ...changes,
})

export const failed: Partial<UpdateReport> = {
  verdicts: { check: { kind: 'broken', lost: ['TCP 8080', 'Docker web'] } },
}
export const passed: Partial<UpdateReport> = { verdicts: { check: { kind: 'works' } } }
export const after = (...reports: UpdateReport[]): Situation => ({ 'guestUpdate.reports': reports })

export const updatable: Situation = {
  ...listed({}),
  input: { vmid: 101, name: 'notes' },
  config: { agent: '1' },
  'guest.agentRuns': true,
  'guestUpdate.stored': null,
  'guestUpdate.reports': [],
}
