export const application = {
  'application.title': 'Update {{name}}',
  'application.title-many_one': 'Update {{name}}',
  'application.title-many': 'Update {{count}} applications',
  'application.title-with-guests': 'Update guests and applications',
  'application.title-rollback': 'Roll back the update of {{name}}',
  'application.title-old-images': 'Run the old images of {{name}} again',
  'application.title-recheck': 'Check {{name}} again',
  'application.title-keep': 'Keep the update of {{name}}',
  'application.title-clean': 'Remove the replaced images of {{name}}',
  'application.costs': 'The application is down while its containers are recreated',
  'application.off': 'Applications are turned off for this guest. Turn them on in its Updates tab.',
  'application.not-enabled': 'Applications in containers are not enabled in the SSH access of {{node}}',
  'application.no-docker': 'Docker is not installed in this guest',
  'application.docker-stopped': 'Docker is not running in this guest',
  'application.unreadable': 'Docker’s answer could not be read',
  'application.not-listed': 'The guest had no Compose project {{name}} when it was last read',
  'application.left-not-compose': 'Not started by Compose, so no file says how to recreate it',
  'application.left-oci': 'PVE made this container from an OCI image, and has no way to update it',
  'application.left-other-tool': 'Managed by another tool: its Compose files are not in the guest',
  'application.left-other-tool_named': 'Managed by {{tool}}. Update it there.',
  'application.left-steward': 'Steward does not update itself. Follow its own update instructions.',
  'application.left-edited':
    'The Compose files or their variables differ from what runs, and an update would apply that too. Run docker compose up -d in the guest, or undo the edit.',
  'application.left-unreadable':
    'Compose could not read this project’s files, or not in time. Run docker compose config -q in the guest to see why.',
  'application.left-no-compose': 'The guest lacks docker compose, version 2 or later',
  'application.left-stopped': 'Not running, and an update starts nothing that is stopped',
  'application.left-built': 'Built in the guest, so no registry has a newer image',
  'application.registry-refused':
    'The registry refused to tell about the image of {{service}}. Sign in with docker login as root in the guest.',
  'application.registry-limited': 'The registry of {{service}} limits requests at the moment',
  'application.registry-not-found': 'The registry no longer has the tag of {{service}}',
  'application.registry-no-answer': 'The registry of {{service}} did not answer',
  'application.registry-not-asked': 'The registry has not been asked about the running image of {{service}} yet',
  'application.no-room': '{{path}} has {{free}} free, and the new images may need {{needed}}',
  'application.images':
    'Newer images were waiting at the last check for {{names}}. Services that run are recreated, and finished jobs with the same image run again.',
  'application.will-count': 'The registries are asked first. If no image is newer, nothing else happens.',
  'application.shared-tags': 'These use the same tag, and get the new image when they are next recreated: {{names}}',
  'application.broke-before':
    'The last update of this application went wrong or was rolled back. The same image may break it again.',
  'application.broke-before-batch':
    'The last update went wrong or was rolled back. Update this application on its own to retry.',
  'application.other-undecided':
    'The update of {{name}} in this guest waits for a decision. A rollback of that one would undo this update too.',
  'application.other-undecided_packages':
    'A failed update of this guest’s packages waits for a decision. A rollback of that one would undo this update too.',
  'application.covers': 'A rollback restores the images and containers',
  'application.covers_data': 'A rollback restores the images, the containers and {{names}}',
  'application.leaves': 'A rollback leaves these as the new version has left them: {{names}}',
  'application.also-others':
    'A rollback also restarts these, and loses what they have saved since the snapshot: {{names}}',
  'application.others-unknown':
    'What else runs in the guest could not be read in full. A rollback loses what that has saved too.',
  'application.others-stay-off': 'These may not start by themselves after a rollback: {{names}}',
  'application.will-check':
    'The application’s containers, health checks, ports and HTTP status are compared before and after',
  'application.will-check-page':
    'The application’s containers, health checks, ports, HTTP status and {{webPage}} are compared before and after',
  'application.will-ask': 'If the update breaks the application, you decide about a rollback',
  'application.will-roll-back':
    'If the update breaks the application, the whole guest is rolled back, at most {{minutes}} min after the snapshot',
  'application.will-offer-restore':
    'This guest cannot have a snapshot, and a backup is never restored without your confirmation',
  'application.own-guest': 'Steward runs in this guest, so it is never rolled back automatically',
  'application.coverage-changed':
    'Nothing was changed: the mounts, or what else runs in the guest, are no longer as in the plan',
  'application.order': 'Applications, one at a time in each guest: {{names}}',
  'application.many-roll-back': 'Their guest is rolled back automatically if the update breaks them: {{names}}',
  'application.many-ask': 'You decide about a rollback if the update breaks them: {{names}}',
  'application.many-leave': 'A rollback does not restore all of their data: {{names}}',
  'application.left-out': 'Applications that are left out: {{names}}',
  'application.step-count': 'Look for newer images',
  'application.step-pull': 'Start pulling the images',
  'application.step-wait-pull': 'Wait for the images',
  'application.step-record-guest': 'Record what works in the whole guest',
  'application.step-install': 'Recreate the services that run',
  'application.step-wait-install': 'Wait for the services',
  'application.step-resume': 'If that was interrupted: recreate the rest',
  'application.step-wait-resume': 'Wait for the rest',
  'application.step-reset-tags': 'If Compose has replaced nothing: set the tags back',
  'application.step-wait-reset-tags': 'Wait for the tags',
  'application.step-wait-docker': 'Wait for Docker after the rollback',
  'application.step-revert': 'Set the tags back, and run the old images',
  'application.step-wait-revert': 'Wait for the old images to run',
  'application.step-recount': 'Read the applications again',
  'application.step-keep': 'Record the decision',
  'application.step-clean': 'Remove the replaced images',
  'application.removes-images':
    'Only images that this update has replaced or pulled are removed, and none that is in use',
  'application.images-stay': 'The guest has not confirmed the removal of the images',
  'application.undo-clean': 'A removed image can only be pulled again',
  'application.check-only': 'The application is compared with what worked before its update. Nothing is changed.',
  'application.keep-only': 'The new images stay, and the problem ends. Nothing changes in the guest.',
  'application.nothing-to-decide': 'This update does not wait for a decision',
  'application.no-way-back':
    'This update can no longer be undone this way: it was cleaned up or undone already, or a later one has replaced its images',
  'application.already-rolled-back': 'This update has been rolled back already',
  'application.old-images-new-data':
    'The data stays as the new version has left it. If that has migrated a database, the old version may fail or damage it.',
  'application.loses': '{{name}} restarts, and loses what it has saved in the last {{minutes}} min',
  'application.undoes-later': 'This also undoes the later updates of {{names}}',
  'application.undoes-packages': 'This also undoes a later update of the guest’s packages',
  'application.offer-old-images': 'Run the old images, without a rollback',
  'application.offer-recheck': 'Check again',
  'application.offer-keep': 'Keep the update',
  'application.cancelled': 'Cancelled before the check had ended, so the application may be broken',
  'application.result-up-to-date': 'No image of {{name}} is newer',
  'application.result-held-back':
    '{{name}} was not updated: this image has failed before, or an earlier update waits for a decision',
  'application.result-changed': '{{name}} was not updated, because its files or containers changed meanwhile',
  'application.result-pull-failed': '{{name}} was not updated, because an image could not be pulled. See the log.',
  'application.result-not-installed': '{{name}} was not updated',
  'application.result-refused': 'Compose refused to recreate {{name}}, which runs as before. See the log.',
  'application.result-refused-tags':
    'Compose refused to recreate {{name}}, which runs as before. The tags may still name the new images.',
  'application.result-reverted': '{{name}} runs its old images again',
  'application.result-rolled-back': 'The update broke {{names}}. The guest was rolled back, and {{name}} works again.',
  'application.result-undone': 'The guest was rolled back, and {{name}} works with its old images',
  'application.result-old-images': '{{name}} works with its old images. The data was not rolled back.',
  'application.result-still-broken': 'The update of {{name}} was undone, but this does not work as before: {{names}}',
  'application.result-rollback-unchecked':
    'The update of {{name}} was undone, but not everything could be seen working again',
  'application.result-tags-not-back':
    'The update of {{name}} was undone, but its tags were not seen to name the old images',
  'application.result-rollback-failed': 'The rollback of {{name}} did not succeed',
  'application.result-kept': 'The update of {{name}} was kept, although its check did not pass',
  'application.result-broken': 'The update of {{name}} broke {{names}}. Roll back, or keep it and repair it.',
  'application.result-undecided':
    '{{name}} is not as before its update: {{names}}. The new version may still be starting.',
  'application.not-run':
    'These do not run, and keep their images: {{names}}. If one is a migration, run it after the update.',
  'application.result-job-failed': '{{name}} was updated, but its job {{names}} has ended with an error',
  'application.result-broken_whole': 'The update broke {{name}}. Roll back, or keep it and repair it.',
  'application.still-undecided':
    'The last update of this application still waits for a decision. The new snapshot holds what that one has broken, so only the earlier snapshot has the data from before.',
  'application.snapshot-holds-failure':
    'The update before this one had failed, so this snapshot may hold its damage. The result of that update offers the rollback to the state before it.',
  'application.result-failed-before':
    'The update of {{name}} was undone, but {{names}} fails as it did before that update',
  'application.result-not-repaired': '{{name}} was updated, but {{names}} still fails since an earlier update',
  'application.result-unseen': '{{name}} could not be checked after its update',
  'application.result-install-failed':
    'Not all services of {{name}} may have their new image. No broken one was found. See the log.',
  'application.result-still-failing': '{{name}} was updated, but {{names}} fails as it did before',
  'application.result-unchecked': '{{name}} was updated, not checked: nothing worked before to compare with',
  'application.result-updated': '{{name}} was updated, and works as before',
} as const
