export { RunForm } from './RunForm.tsx'
export { FileUploader } from './upload/FileUploader.tsx'
export { RowForm, type RowFormState } from './RowForm.tsx'
