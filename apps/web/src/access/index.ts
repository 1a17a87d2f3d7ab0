export { AclPathField } from './AclPathField.tsx'
