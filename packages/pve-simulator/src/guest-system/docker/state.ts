import { createHash } from 'node:crypto'
import type {
  DockerDescription,
  ProjectDescription,
  PublishedImageDescription,
  ServiceDescription,
} from '../../world/description-docker.ts'

export interface Image extends Omit<PublishedImageDescription, 'answer'> {
  readonly reference: string
  readonly id: string
  /** The registry's digest; undefined for an image that was built in the guest. */
  readonly digest: string | undefined
}

/** A service, with its one container. */
export interface Service extends Omit<ServiceDescription, 'fault'> {
  readonly fault?: ServiceDescription['fault'] | undefined
  readonly runs: Image
  /** When it was last started by anything but a boot, in milliseconds. */
  readonly startedAt: number
}

export interface Project extends Omit<ProjectDescription, 'services'> {
  readonly services: readonly Service[]
}

export const actions = ['pull', 'up', 'revert', 'clean'] as const
export type Action = (typeof actions)[number]

export interface Job {
  /** The start time of the guest when it began. Its process does not survive another start. */
  readonly boot: number
  readonly log: readonly string[]
  readonly result?: 'succeeded' | 'failed' | 'changed'
}

export interface Update {
  readonly project: string
  /** The services that ran when it began. */
  readonly ran: readonly string[]
  readonly images: readonly { readonly service: string; readonly from: Image; readonly to: Image }[]
  /** Whether its own tags keep both images from being pruned. */
  readonly isHeld: boolean
  readonly jobs: Partial<Record<Action, Job>>
}

/** Docker's part of a guest's disk. Like the rest of the system, it is replaced and never changed. */
export interface DockerState extends Omit<DockerDescription, 'projects'> {
  readonly projects: readonly Project[]
  readonly images: readonly Image[]
  /** By reference. */
  readonly tags: Readonly<Record<string, Image>>
  readonly updates: Readonly<Record<string, Update>>
  /** By path, the IDs of the images that have migrated the data there. */
  readonly migrations: Readonly<Record<string, readonly string[]>>
}

export const sha256Of = (text: string): string => createHash('sha256').update(text).digest('hex')

export function makeImage(reference: string, given: PublishedImageDescription, origin = 'published'): Image {
  const content = `${reference} ${origin} ${JSON.stringify(given)}`
  const digest = origin === 'built' ? undefined : `sha256:${sha256Of(`manifest ${content}`)}`
  return { ...given, reference, id: `sha256:${sha256Of(content)}`, digest }
}

export const firstImageOf = ({ image, version, isBuilt }: Omit<ServiceDescription, 'fault'>): Image =>
  makeImage(image, version === undefined ? {} : { version }, isBuilt ? 'built' : 'first')

export const uniqueImages = (images: readonly Image[]): Image[] => [
  ...new Map(images.map((image) => [image.id, image])).values(),
]

export function makeDocker(given: DockerDescription, boot: number): DockerState {
  const projects = given.projects.map((project) => ({
    ...project,
    services: project.services.map((service) => ({ ...service, runs: firstImageOf(service), startedAt: boot })),
  }))
  const images = uniqueImages(projects.flatMap(({ services }) => services.map(({ runs }) => runs)))
  const tags = Object.fromEntries(images.map((image) => [image.reference, image]))
  return { ...given, projects, images, tags, updates: {}, migrations: {} }
}
