import type { GuestNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { jobIdOf } from '../job-steps.ts'
import { findReport, polled } from '../update-context.ts'
import { jobAct, withApplication } from './jobs.ts'

/** Removes the images that an update has replaced, or has pulled in vain. Docker keeps any that is still in use. */
export const cleanImagesStep = (update: { guest: GuestNow; label: string; name: string }): Step => ({
  id: 'images',
  title: say('application.step-clean'),
  act: jobAct(update, 'clean'),
  verify: polled(async (pve) => {
    const { guest, label } = update
    const job = await pve.applications.job(guest, jobIdOf(label), 'clean')
    if (job?.state !== 'succeeded') return say('application.images-stay')
    const report = await findReport(update, pve)
    if (report)
      await pve.guestUpdate.saveReport(guest.vmid, { ...report, ...withApplication(report, { isCleaned: true }) })
    return null
  }),
  waitSec: 120,
  optional: true,
  undo: { notPossible: say('application.undo-clean') },
})
