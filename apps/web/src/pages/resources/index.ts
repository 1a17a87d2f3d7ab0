export { ResourceHead } from './ResourceHead.tsx'
export { ResourceList, ResourceLists } from './ResourceList.tsx'
export { RowState } from './Row.tsx'
