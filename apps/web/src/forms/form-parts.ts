import type { ByRunbook } from '@steward/contracts'
import type { FormContext, RunForm } from '@steward/runbooks/forms'
import type { ComponentType } from 'react'
import { NewGuestsPreview } from './new-guests/NewGuestsPreview.tsx'
import { VmSources } from './new-guests/VmSources.tsx'
import { NewJobPreview } from './NewJobPreview.tsx'

type FormParts = {
  /** Above the fields of the first step. */
  Lead?: ComponentType<{ about: FormContext }>
  /** Beside the fields, while they are filled in. */
  Preview?: ComponentType<{ form: RunForm; about: FormContext; isPaused: boolean }>
}

/** What single runbooks add to the page of their form. */
export const formParts: ByRunbook<FormParts> = {
  'backup-job-create': { Preview: NewJobPreview },
  'container-create': { Preview: NewGuestsPreview },
  'disk-import': { Preview: NewGuestsPreview },
  'guest-clones': { Preview: NewGuestsPreview },
  'template-create': { Preview: NewGuestsPreview },
  'vm-create': { Lead: VmSources, Preview: NewGuestsPreview },
}
