export { RunForm } from './RunForm.tsx'
export { FileUploader } from './upload/UploadNew.tsx'
export { RowForm, type RowFormState } from './RowForm.tsx'
