export { RunForm } from './RunForm.tsx'
export { UploadNew } from './UploadNew.tsx'
export { RowForm, type RowFormState } from './RowForm.tsx'
