import { oneOf, readFrame, shortName } from '../frame.ts'
import { composeLabel, pagesOf, toolOf } from './labels.ts'
import { readContainers, type LabelledContainer } from './parse-containers.ts'
import { readStorage } from './parse-storage.ts'
import { byFirstWord } from './rows.ts'
import { readOtherWork } from './system-services.ts'
import type { ApplicationListing, ComposeProject, DockerContainer } from '../../../reader/application-reports.ts'

const projectOf = (name: string, members: LabelledContainer[], files: string | undefined): ComposeProject => ({
  name: shortName(name),
  containers: members.map(({ container }) => container),
  files: oneOf(['unchanged', 'edited', 'missing'], files) ?? 'unreadable',
  tool: members.map(({ container, labels }) => toolOf(container.name, labels)).find(Boolean) ?? null,
  isSteward: members.some(({ labels }) => labels.get('org.opencontainers.image.title') === 'Steward'),
  pages: pagesOf(members.map(({ labels }) => labels)),
})

/** An image that Compose has built passes the labels of its project on to every container, but not the hash. */
export const projectNameOf = ({ container, labels }: LabelledContainer): string | undefined =>
  container.service && composeLabel(labels, 'config-hash') ? composeLabel(labels, 'project') : undefined

/** Reads the output of the verbs `apps` and `apps-count`; null if it is no whole report. */
export function parseApplicationListing(output: string): ApplicationListing | null {
  const frame = readFrame(output, 'apps')
  if (!frame) return null
  const storage = readStorage(frame)
  const all = readContainers(frame, storage)
  if (!all)
    return { kind: 'failed', reason: oneOf(['no-docker', 'docker-stopped'], frame.fact('failed')) ?? 'unreadable' }
  const files = byFirstWord(frame.section('files'))
  const names = [...new Set(all.flatMap((one) => projectNameOf(one) ?? []))].toSorted()
  const membersOf = (name: string | undefined) => all.filter((one) => projectNameOf(one) === name)
  return {
    kind: 'listed',
    projects: names.map((name) => projectOf(name, membersOf(name), files.get(name)?.[0])),
    containers: membersOf(undefined).map(({ container, labels }) =>
      Object.assign(container, { service: null, tool: toolOf(container.name, labels) }),
    ),
    hasCompose: Number(/^v?(\d+)\./.exec(frame.fact('compose') ?? '')?.[1]) >= 2,
    ...storage.places,
    ...readOtherWork(
      frame,
      all.map(({ container }) => container),
    ),
  }
}

/** Reads the output of the verbs `app` and `app-restart`; null if it is no whole report, or Docker does not answer. */
export function parseApplicationHealth(output: string): DockerContainer[] | null {
  const frame = readFrame(output, 'app')
  return (frame && readContainers(frame))?.map(({ container }) => container) ?? null
}
