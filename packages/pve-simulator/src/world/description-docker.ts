import { z } from 'zod'
import { nonNegativeNumber, type ReadonlyInferred } from './description-node.ts'

/** What a registry has for a reference. Without an entry, it has the image that runs. */
export const PublishedImage = z.strictObject({
  /** The registry's fault. It then has no image. */
  answer: z.enum(['refused', 'limited', 'not-found', 'no-answer']).exactOptional(),
  /** The label of the newer image. */
  version: z.string().exactOptional(),
  /** At its first start it converts the project's data, which the older image cannot read afterwards. */
  migrates: z.boolean().exactOptional(),
  /** `restarting` is a crash under a restart policy. With `http-500`, it runs and answers with errors. */
  fails: z.enum(['restarting', 'exited', 'unhealthy', 'http-500']).exactOptional(),
  /** The last line in its log while it fails. */
  error: z.string().exactOptional(),
  /** It only fails for this long after its start. */
  failsSeconds: nonNegativeNumber.exactOptional(),
  bytes: nonNegativeNumber.exactOptional(),
})
export type PublishedImageDescription = ReadonlyInferred<typeof PublishedImage>

export const ServiceFault = z.enum(['restarting', 'exited', 'unhealthy', 'http-500', 'stopped'])
export const ProjectFiles = z.enum(['unchanged', 'edited', 'missing', 'unreadable'])

const Service = z.strictObject({
  name: z.string(),
  image: z.string(),
  version: z.string().exactOptional(),
  /** The image was built in the guest. */
  isBuilt: z.boolean().exactOptional(),
  /** A published port that speaks HTTP. */
  port: z.int().min(1).max(65_535).exactOptional(),
  hasHealthCheck: z.boolean().exactOptional(),
  /** It has no restart policy, and so stays off after a reboot. */
  isStartedByHand: z.boolean().exactOptional(),
  /** Names of volumes, and paths in the guest. With `:ro`, they are read-only. */
  volumes: z.array(z.string()).exactOptional(),
  /** `HOST:PORT` of a database outside the guest. */
  remoteDatabase: z.string().exactOptional(),
  /** A restart ends `exited`, `unhealthy` and `stopped`; the others stay. */
  fault: ServiceFault.exactOptional(),
  error: z.string().exactOptional(),
})
export type ServiceDescription = ReadonlyInferred<typeof Service>

const Project = z.strictObject({
  name: z.string(),
  /** The first is the application itself. */
  services: z.array(Service).min(1),
  /** Its URL in the labels for a reverse proxy. It answers if it is under home.arpa. */
  page: z.string().exactOptional(),
  files: ProjectFiles.exactOptional(),
  tool: z.enum(['Portainer']).exactOptional(),
  isSteward: z.boolean().exactOptional(),
})
export type ProjectDescription = ReadonlyInferred<typeof Project>

export const Docker = z.strictObject({
  projects: z.array(Project),
  lacksCompose: z.boolean().exactOptional(),
  /** The images are on the boot disk, whatever `freeBytes` says, as in a new installation of Docker 29. */
  usesContainerd: z.boolean().exactOptional(),
  /** What a user runs beside Docker, without a service. */
  programs: z.array(z.string()).exactOptional(),
  /** By default what is free on the boot disk. */
  freeBytes: nonNegativeNumber.exactOptional(),
  /** By default 15 and 5. */
  pullSeconds: nonNegativeNumber.exactOptional(),
  upSeconds: nonNegativeNumber.exactOptional(),
})
export type DockerDescription = ReadonlyInferred<typeof Docker>
