export { SingleFilesLink } from './SingleFilesLink.tsx'
