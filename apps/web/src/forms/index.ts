export { RunForm } from './RunForm.tsx'
export { UploadNew } from './upload/UploadNew.tsx'
export { RowForm, type RowFormState } from './RowForm.tsx'
