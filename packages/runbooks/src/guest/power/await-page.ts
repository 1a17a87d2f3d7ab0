import { say } from '../../say.ts'
import type { Step } from '../../step.ts'

/** Ends the repair of a service: that its guest runs again proves nothing. */
export const awaitPageStep = (vmid: number, url: string): Step => ({
  id: 'web-page',
  title: say('power.await-page', { url }),
  act: null,
  verify: async (pve) =>
    (await pve.guestUpdate.pageState(vmid, url)) === 'up' ? null : say('power.page-still-down', { url }),
  waitSec: 300,
  remark: async () => say('power.page-answers', { url }),
  undo: 'nothing-to-undo',
})
