import { z } from 'zod'
import { makeDocker } from '../guest-system/docker/state.ts'
import { brokenNames, needsReboot } from '../guest-system/state.ts'
import { UsageError } from '../usage-error.ts'
import { GuestSystem } from '../world/description-system.ts'
import type { World } from '../world/world.ts'
import { numberField, type JsonFields } from './input.ts'

/** Writes the fields of `set`, if any, into a guest's system, and returns that system. */
export function setGuestSystem(world: World, body: JsonFields): object {
  const guest = world.guests.get(numberField(body, 'vmid') ?? 0)
  if (!guest) throw new UsageError(`There is no guest ${String(body.vmid)}.`)
  const parsed = GuestSystem.safeParse(body.set ?? {})
  if (!parsed.success) throw new UsageError(z.prettifyError(parsed.error))
  const { needsReboot: isWanted = needsReboot(guest), docker, ...fields } = parsed.data
  guest.system = { ...guest.system, ...fields, rebootWantedIn: isWanted ? guest.startedAt : undefined }
  if (docker) guest.system = { ...guest.system, docker: makeDocker(docker, guest.startedAt) }
  const { installations, rebootWantedIn: _boot, docker: _docker, ...system } = guest.system
  return {
    packages: [],
    ...system,
    broken: brokenNames(guest),
    needsReboot: needsReboot(guest),
    updateIds: Object.keys(installations),
    installationsRun: world.guestInstallations.get(guest.vmid) ?? 0,
  }
}
