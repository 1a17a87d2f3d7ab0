import type { TargetSettings } from '@steward/contracts'
import { createIncidentScene } from '../../../health/incidents/testing/scene.ts'
import { createInbox } from './inbox.ts'

/** The scene of incidents, with the real notifications behind it. */
export function createOutageScene(choices: Partial<TargetSettings> = {}) {
  const scene = createIncidentScene()
  const { now, isFading } = scene
  const status = Object.assign(scene.status, { isDelivering: true })
  const inbox = createInbox(
    { now: () => now() * 1000, monotonic: () => now() * 1000, sleep: async () => {} },
    () => ({ id: 'home', name: 'home', ...status, isFading, guests: scene.guests(), incidents: scene.incidents() }),
    choices,
  )
  return {
    ...scene,
    status,
    inbox,
    /** Returns the titles of the messages that were sent meanwhile. */
    async pass(seconds: number): Promise<string[]> {
      const before = inbox.messages.length
      await scene.pass(seconds, async () => status.isDelivering && inbox.round())
      return inbox.messages.slice(before).map(({ title }) => title)
    },
  }
}
