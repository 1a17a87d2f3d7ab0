import { z } from 'zod'
import { containersIn } from '../guest-system/docker/containers.ts'
import { migrationsOf } from '../guest-system/docker/data.ts'
import { changeProject, changeService, dockerOf, projectOf } from '../guest-system/docker/in-guest.ts'
import { actions, type Image } from '../guest-system/docker/state.ts'
import { startJob } from '../guest-system/docker/jobs.ts'
import { UsageError } from '../usage-error.ts'
import { ProjectFiles, PublishedImage, ServiceFault } from '../world/description-docker.ts'
import type { World } from '../world/world.ts'
import { guestOf } from './event-target.ts'
import type { JsonFields } from './input.ts'

function parse<Schema extends z.ZodType>(schema: Schema, body: JsonFields): z.infer<Schema> {
  const parsed = schema.safeParse(body)
  if (!parsed.success) throw new UsageError(z.prettifyError(parsed.error))
  return parsed.data
}

/** Gives a reference a newer image in its registry, or a fault. */
export function publishImage(world: World, body: JsonFields): object {
  const { image, ...published } = parse(PublishedImage.extend({ image: z.string() }), body)
  world.registry.set(image, published)
  return { ok: true }
}

const JobRequest = z.object({ id: z.string(), project: z.string(), action: z.enum(actions) })

/** Carries out an action of the update script at once, as an earlier update would have. */
export const finishJob = (world: World, body: JsonFields): void =>
  startJob(world, guestOf(world, body), { ...parse(JobRequest, body), isInstant: true })

const Change = z.strictObject({
  vmid: z.int(),
  project: z.string().optional(),
  files: ProjectFiles.optional(),
  service: z.string().optional(),
  fault: ServiceFault.nullable().optional(),
})

const labelOf = ({ reference, version }: Image) => (version === undefined ? reference : `${reference} ${version}`)

/** Sets the state of a project's files or the fault of a service, if asked to, and returns Docker's state. */
export function setDocker(world: World, body: JsonFields): object {
  const { vmid, project: name, files, service, fault } = parse(Change, body)
  const guest = world.guests.get(vmid)
  if (!guest) throw new UsageError(`There is no guest ${vmid}.`)
  if (name !== undefined) {
    if (!projectOf(guest, name)) throw new UsageError(`Guest ${vmid} has no project ${name}.`)
    if (files) changeProject(guest, name, { files })
    if (service !== undefined) changeService(guest, name, service, { fault: fault ?? undefined })
  }
  const { projects, tags, images, updates } = dockerOf(guest)
  const held = Object.values(updates).flatMap((update) => (update.isHeld ? update.images : []))
  return {
    tags: Object.fromEntries(Object.entries(tags).map(([reference, image]) => [reference, image.version ?? image.id])),
    images: images.map(labelOf),
    held: held.flatMap(({ from, to }) => [labelOf(from), labelOf(to)]),
    projects: Object.fromEntries(
      projects.map((project) => {
        const data = Object.entries(migrationsOf(world, guest, project)).map(([place, ids]) => [place, 1 + ids.length])
        const services = containersIn(world, guest, project).map(
          ({ service: { name: key, runs }, state, startedAt }) => [
            key,
            { state, version: runs.version ?? runs.id, startedAt },
          ],
        )
        return [project.name, { data: Object.fromEntries(data), services: Object.fromEntries(services) }]
      }),
    ),
  }
}
