export const about = {
  title: 'About Steward',
  lead: 'Steward monitors Proxmox VE clusters, explains problems and fixes them safely',
  version: 'Version',
  server: 'This server',
  running: 'Running for',
  cpu: 'CPU usage',
  cpuOf: '{{percent}} of one core',
  memory: 'Memory',
  database: 'Database',
  databaseOf: '{{size}}, {{free}} free in {{path}}',
  node: 'Node.js',
  updates: 'Version and updates',
  updatesSmall: 'what is new, and the commands for updates',
  versionOf: 'Steward {{version}}',
  newIn: 'What is new in {{version}}',
  afterUpdate: 'After the update',
  stepSshScript: 'If you use SSH access, update its script on the nodes. “Finish the update” does that.',
  stepOutdatedCommands:
    'If that script is from before 0.22, containers and their applications cannot be updated or inspected until you have done so.',
  stepFieldNames:
    'Scripts: only the current names of fields work, and replies use them too. Replace guests with vmids or runningGuests, full with copy and storage, and last, daily, recent, keep, keepLast, keepCount and the like with keep-last, keep-daily and so on. Stored changes, schedules and drafts are converted for you.',
  stepUnknownFields:
    'Scripts: an unknown field or query parameter is now an error that names the nearest valid one. Remove such fields, and send only a plan’s runbook, input and hash back to start it, with your key and any confirm.',
  stepEntryPoints:
    'If a unit or compose file of yours starts apps/bff/src/main.ts, apps/bff/src/restore.ts, tools/demo.ts or tools/health-check.mjs of an installed Steward, use steward, steward restore, steward demo or health-check.mjs instead. Ansible playbooks that you export now need PVE_URL.',
  stepInternalRoutes:
    'Routes that the API reference marks as internal may now change in any release. Bookmarks of the Quorum and Health tabs need /cluster before their last part.',
  stepScheduledRegeneration:
    'A script can no longer schedule api-token-regenerate, because the new secret would be lost. Start it directly.',
  stepBackupToken:
    'On the Backups page, create the token that lists backups. Without it, they are only checked while a user is signed in.',
  stepSaveSecrets:
    'On PVE 9.3, press “Save now” on each node’s System tab as an administrator, so that the saved settings have the guests’ secrets. If you have rebuilt a node on 9.3, look for <redacted> in its guests’ settings, and set those passwords again.',
  stepRollbackChoice:
    '“Roll back automatically” is now off for all guests. Turn it on in the Updates tab of each guest that may lose 30 minutes of data.',
  stepSentSecrets:
    'Earlier notifications of failed updates may hold a log line with a secret, and a node’s access log the password of a scan for SMB or a Backup Server. A template’s notes may hold the token of a signed link. Change such secrets.',
  stepPageLinks:
    'A confirmed web page is checked even if its line was deleted from the notes in PVE. To end that, remove the link on the guest’s page.',
  stepScriptHostKeys:
    'Scripts and documents: a container clone waits for a command that makes new SSH host keys, and must be started for it. Set keepHostKeys to clone as before.',
  stepScriptReplies:
    'Scripts: a batch is “paused” while a child waits for a manual step. The problem guest-update-failed has no “log”: read history[].log of the guest’s updates. A failed check’s text is in “output”. A scan takes no account, and no longer lists datastores: name the datastore.',
  stepScriptRefusals:
    'Scripts: plans refuse more memory than any node has, a checksum line of another file, and a start that takes the node’s last network card. On PVE 9.3, a rollback that stops or starts the guest needs VM.PowerMgmt.',
  stepScriptPruning:
    'Scripts: guest-backup only prunes with “prune”, and guest-disk-move only deletes a ZFS source with keepSource: false. These, a live migration off ZFS without a replica, and every change of a backup job or retention that deletes backups, need --confirm; --yes is not enough.',
  stepScriptDefaults:
    'Scripts: an omitted field gets the form’s preset, which the plan’s “input” shows. Send the value to keep the former result: keep-daily and keep-weekly (backup-prune), retention (backup-job-create), undoIfUnreachable (guest-network), fix, copy, firstNumber and gib (guest-clones), system, cores, memory, firmware, agent, kvm, start and onboot (vm-create, disk-import), agent (guest-cloudinit-custom), forAll (guest-container-device), owners (a bind mount).',
  stepScriptNull:
    'Scripts and documents: leaving an option out no longer removes it. Send null, as in “tag: null”, also for vlan, gateway4 and gateway6 (guest-network), pool (guest-pool) and group (guest-container-device). A new card or mount point in a document gets the form’s defaults, such as firewall and backup.',
  stepScheduledChanges:
    'A change that was scheduled before the update stops and asks you if it would delete backups, a ZFS source or options of a document, or if it clones containers without a key. Schedule it again.',
  stepOwnNode:
    'For a clone or npm, install Node 26 yourself: Steward no longer downloads it. A build in the container now also needs nodejs.org, or a mirror in NODEJS_ORG_MIRROR.',
  stepNode26: 'A clone or an installation by npm needs Node 26.',
  stepSyslog:
    'Give Steward’s API token Sys.Syslog. “Finish the update” does that if Steward has created the token; otherwise choose “Allow reading journals”.',
  stepSchedules:
    'Let reboot schedules read the storages, for their check of ISO images. “Finish the update” does that.',
  stepTestToken: 'Before PVE 9.1, the token of restore tests needs one more permission. “Finish the update” adds it.',
  stepBackupPassword:
    'Set the nightly backup’s password again as root@pam. Until then, new copies lack the SSH key and entered passwords.',
  stepNoAccess: 'If you have set an end date on a share for a user who had NoAccess on that guest, add NoAccess again',
  stepConfirmFiles: 'A scheduled change that writes a file may need a new confirmation',
  stepApproveLinks: 'Some existing links to web pages are only checked after an administrator has approved them',
  stepExports: 'Export saved scripts again',
  newSshInOneStep: 'One press sets up, updates or removes SSH access on all nodes, also if they cannot reach Steward',
  newFinishUpdate:
    'If an update of Steward leaves work on scripts, tokens or schedules, one problem says so, and “Finish the update” does it',
  newUndoIfUnreachable: 'A change of a guest’s network can be undone automatically if the guest no longer answers',
  newSilentFaults:
    'New problems: a network port without link, a VM that runs a replaced QEMU, and a VM that may not have booted',
  newPagesAfterShutdown:
    'After a shutdown of everything, Steward also checks the guests’ web pages. Any user who may shut down the nodes can wake them.',
  newMissingPools:
    'A missing ZFS pool is one problem, with “Import pool”, and its directories no longer take backups onto the root disk. A forced import needs the pool’s name, and is blocked on shared disks.',
  newZfsDamage:
    'A scrub says what it repaired, a damaged file names its guest, and a disk that was replaced for errors stays marked',
  newZfsRollbacks:
    'On ZFS, “Bring back” also deletes the later snapshots of schedules, and offers to delete other newer ones. Deleting a snapshot with a hold, and growing a thick disk beyond the free space, are now blocked.',
  newRetireStorage:
    '“Retire” moves a storage’s disks and backup jobs elsewhere, and removes it. “Free up space” proposes moving a disk first.',
  newBackupServerAccounts:
    'Backup Server accounts that may not prune, or that are limited to a namespace, are recognised. Deleting with such an account is blocked, as is restoring over a guest from a backup that cannot be opened. A size that PVE reports as 0 is now “not known”, also in the API.',
  newRebuildRoom:
    'A rebuild keeps HA off the node until it is ready. It stops before a restore that cannot fit, and before a start on a full storage. Settings are saved even if the node’s report times out.',
  newOneNodeAtATime:
    'Two reboots or shutdowns that start at the same moment are checked one after the other. While a reboot or node update manages Ceph’s noout flag, a second one on a node with OSDs is refused, because one would clear the flag for the other. Before the firewall is enabled, the rule for Ceph’s open connections has to include the monitors.',
  newHeldSnapshots:
    'With SSH access, a snapshot schedule of root@pam leaves an expired snapshot with a ZFS hold alone, so its guest is no longer left locked. For this, the schedules of root@pam may list ZFS datasets.',
  newWakeAddress:
    'The plan of Wake-on-LAN warns if PVE had no MAC address for the node. A hanging storage is also found on nodes for which Steward has no address.',
  newCephAvailability:
    'Two blocks keep Ceph’s disks from hanging: enabling the firewall needs a rule for Ceph’s open connections, and no node of Ceph stops while another is stopping or Ceph does not respond. You can override the second. A Ceph that does not respond is a critical problem.',
  newZfsSnapshotGains:
    'Deleting or moving a template’s disk names the ZFS snapshots of other tools, and needs a typed confirmation if there are any. “Free up space” proposes such snapshots only if the gain is certain.',
  newRebuildKeys:
    'A rebuild notices a mistyped encryption key, checks the room for containers from a Backup Server, and forces no import of a pool whose disks another node may have.',
  newCephStops:
    'Stopping a node with OSDs is blocked while Ceph has no manager; you can override that. After “Shut down everything”, guests start once Ceph’s data is available.',
  newPve8Fixes:
    'Secure Boot certificates can be updated on PVE 8.4.18 and later. Removing a token’s comment is blocked before PVE 9.1, which ignores it.',
  newGuestsStayingOff: 'The plan for a node’s reboot names the guests that stay off afterwards',
  newOutageOverRestart: 'A restart of Steward no longer delays the message about an unreachable cluster',
  newSlowNodes: 'Steward waits longer for a slow node before it reports the node or its guests as not responding',
  newIncidents:
    'An outage is one incident, from its cause until its guests work again. Overview, boards, Activity and at most three notifications tell it alike. Webhooks get the new field incident.',
  newCalmMessages:
    'A time-out is only sent once it has lasted 75 seconds. Nothing is called resolved because it has vanished, and what you have just seen in a plan or result is not sent again.',
  newShutDownEverything:
    'Cluster › Power shuts down all guests and nodes in one change, and brings back what ran, with HA and Ceph. You confirm it by typing the cluster’s name. The shutdown of a single or last node now ends with its next boot.',
  newUps: 'Steward reads a UPS through NUT, and can shut everything down when the power fails',
  newRoutesAndKernels:
    'Diagnose finds a VPN’s route, a kernel that does not mount its disk, and IPv6 that a node does not forward',
  newAssumedDependents:
    'A plan that stops a router, DNS server or NAS also names guests that use it by DHCP or by name',
  newNeverBooted: 'A VM that has never booted is reported as such, instead of as lacking its guest agent',
  newMemoryRepair: 'The repair for a service that ran out of memory also reboots its container',
  newMoreSymptoms:
    'Diagnose finds a lost NAT rule, a dead first DNS server and a backup that takes the CPU, and attaches an imported disk',
  newSafeBootRepair:
    'A boot repair shuts down a VM whose system may be running, and leaves alone one that has booted since the plan',
  newSymptoms:
    'Diagnose says why a guest does not boot, has no network, does not serve its page or is slow, and offers a repair',
  newDependencies:
    'Plans name the guests that lose their DNS server, gateway or NAS, and warn about faulty network settings',
  newLimitFields: 'Disks have fields for limits, and backup jobs for bandwidth and fleecing',
  newBoardReports:
    'On a board, the household reports “Slow” or “Does not work” in two presses, and you are notified of the cause',
  newKeptEdits:
    'More changes stop instead of overwriting an edit made since their plan: retries after a refusal, the notes of backups, snapshots and a node that is being rebuilt, and the storages and HA rules of a node that is being removed',
  newKeptTemplateNotes: 'Converting a VM to a template keeps notes that were edited in the meantime',
  newKeptNodeNotes: 'A rebuild keeps notes that were written on the new installation, below the former ones',
  newNextTry: 'A list of changes shows which of them wait for a lock, and when they retry',
  newSafeRetry: '“Keep the change” and retries now stop if they would overwrite a later edit of the same setting',
  newUntestedRemoval: 'Removing SSH access names the nodes on which the removal could not be tested',
  newUndoResults:
    'Retrying after an interrupted undo no longer reports success without making the change. Undoing a failed step now asks before it overwrites a later edit.',
  newOneLineUpdate:
    'Once releases are published, one line installs or updates Steward without a build, on a node or with Docker',
  newWelcome: 'The first set-up ends by offering SSH access and notifications',
  newFinishedUpdates: 'An interrupted guest update is finished',
  newBrokenByUpdate: 'A guest that an update has broken is shown as down, also on boards',
  newTestSafety: 'A restore test no longer calls a backup damaged because a storage is full',
  newCrashRepair: 'The fix for a crashed or frozen VM starts it again',
  newSaferAddress: 'Changing a node’s address causes no false quorum alarms',
  newRebootQuorum: 'A guest’s reboot is blocked without quorum, because PVE would not start it again',
  newPageChecks: 'The web pages of guests are checked every minute',
  newOutagesFirst: 'Outages come first in the overview, and are also sent during quiet hours',
  newJobResults:
    'Each backup job is checked for each guest. A failed backup that you ignored may be reported once more.',
  newPlanProblems: 'A plan shows the open problems of everything that it depends on',
  newUpdateChecks:
    'Guest updates also check addresses, web servers and replaced libraries. Their snapshots, and scheduled ones, need 15 % free space.',
  newKeep: 'Schedules wait for busy guests, and “Keep” saves a snapshot or backup from expiring',
  newNodeAddress: 'An address that corosync uses cannot be removed by mistake, and an orderly reboot sends no alarm',
  newFreshQuorum: 'A guest’s disks are not deleted if the cluster lost quorum seconds before',
  newPrivileges:
    'Auditors and API tokens only see addresses from guest agents, and the history of users, if PVE permits it',
  newTakenVmid: 'A change stops if another user is creating a guest with its VMID',
  newSshRemoval: 'SSH access stays removed, even if it was being verified at that moment',
  newExports:
    'Exported scripts use the chosen VMID, stop after a failed task, handle restores and ISO files correctly, and keep a storage’s content types',
  newDamagedBackups: 'A backup that a restore test found damaged is marked, and cannot replace a guest',
  newFormerBackups:
    'New guests do not get the VMID of a removed guest that still has backups. Where that has happened, a problem offers to protect them.',
  newIgnoredFields:
    'For scripts: a plan names the fields that it ignores, and is blocked if one of them was meant to limit the change',
  newGuards:
    'Steward’s own VM cannot be converted into a template, and a replica is not deleted once it may be the only copy',
  newGuestUpdates: 'Guests are updated after a snapshot, checked afterwards, and rolled back if the update breaks them',
  newBackups: 'The Backups page shows 14 nights of every guest, and edits, runs and prunes backup jobs',
  newRestoreTests: 'Restore tests start a backup as an isolated copy, to prove that it works',
  newSchedules: 'Schedules repeat starts, shutdowns, snapshots, restore tests and node updates',
  newStorages:
    'Storages and replication jobs can be added and edited, and single files downloaded from a Backup Server',
  newInstall: 'Steward is installed from the shell of a node, and set up with a code and one password',
  newOwnBackup: 'Steward can back itself up every night, once you set a password',
  newResilience:
    'Steward keeps working after a clock jump and with a full disk. If its key is missing, it says so and helps you recover.',
  newOwnGuest: 'The guest that Steward runs in is marked, and protected from changes that could not finish',
  newSooner: 'Problems, such as an offline node, are noticed sooner',
  newPackages: 'One command installs Steward: in a container on Proxmox VE, with Docker, as a package or with npm',
  newFirstProblems: 'The first problems of a cluster are shown within seconds',
  newTabs: 'Any number of tabs can be open at the same time',
  newGoBack: 'After an update you can go back, with the data from before',
  newRevert: 'A problem names the settings that were changed before it, and puts them back',
  newSavePoints: 'A save point takes snapshots of several guests, and removes them after some days',
  updateHow: 'Update',
  'updateWith-clone':
    'In the directory of the repository. Steward copies its data first, and continues running changes after the restart.',
  'updateWith-debian':
    'With the new package, as root. Steward copies its data first, and continues running changes after the restart.',
  'updateWith-lxc':
    'On the Proxmox VE node, with the path or URL of the new package, or the directory of the new sources. Steward copies its data first, and continues running changes after the restart.',
  'updateWith-container':
    'In the directory of the compose file. Steward copies its data first, and continues running changes after the restart.',
  'updateWith-home-assistant':
    'In the app store of Home Assistant. Steward copies its data first, and continues running changes after the restart.',
  'updateWith-npm':
    'With the new package. Steward copies its data first, and continues running changes after the restart.',
  'updateWith-archive':
    'With the new archive. Steward copies its data first, and continues running changes after the restart.',
  updateDemo: 'This is a demo. An installed Steward shows the commands for its updates here.',
  endFirst: 'Stop Steward first, then run:',
  onNode: 'On the Proxmox VE node, which keeps the previous package:',
  backHow: 'Go back',
  'backWith-home-assistant': 'Restore the backup that Home Assistant made of Steward before the update',
  backWhat:
    'To the release before, with the data from before the update. Steward lists what was changed since, and keeps it in a file. Tablets with a household board have to be paired again.',
  releases: 'New versions',
  releasesOn: 'Check for new versions once a day',
  releasesUrl: 'Address of the releases',
  releasesHint:
    'The latest release as GitHub, Gitea and Forgejo list it: https://…/repos/OWNER/NAME/releases/latest. Only this address is contacted.',
  releasesPrivate: 'Allow a private IP address, for a server in your own network',
  releasesSave: 'Save',
  releasesNewer: 'Steward {{version}} is available',
  releasesCurrent: 'No newer version, the latest release is {{version}}',
  releasesOpen: 'Open release',
  releasesFailed: 'Could not be checked:',
  releasesNone: 'Could not be checked: the answer is not a release',
  releasesAsked: 'Last checked {{time}}',
  read: 'Reading the pages',
  fine: 'No colour means no problems. Colour marks warnings and errors.',
  unknown: 'Missing data is shown as a dash, hatching or a question mark, with the reason',
  age: 'The top bar shows the age of the data. Outdated data is always marked.',
  marks: 'Symbols',
  marksSmall: 'one shape per state',
  fineWord: 'OK',
  pausedWord: 'paused',
  working: 'task running',
  stoppedOnPurpose: 'stopped on purpose',
  notice: 'notice',
  warning: 'warning',
  critical: 'critical',
  frozen: 'changes paused',
  keys: 'Keyboard',
  keyFind: 'find guests, nodes, storages, pages',
  keyMove: 'move between controls',
  keyClose: 'close dialogs and menus',
  api: 'API',
  apiWhat: 'Scripts can use the same API as these pages',
  apiReference: 'API reference',
  safe: 'Security',
  safe1:
    'Passwords are sent to PVE and not stored. Login sessions are kept in memory, and stored encrypted only for a scheduled change.',
  safe2: 'Steward only reads with its API token. Changes use the account of the user who makes them.',
  safe3: 'Data is sent only to your clusters and to the notification targets that you set up',
  newConsole: 'New navigation, overview and tabs. Old addresses still work.',
  newEditInPlace: 'Each setting of a guest is edited in its row, also host directories and devices of containers',
  newAddresses: 'Lists show the IP address and the web page of each guest',
  newSearch: 'Search finds actions and settings, in English and Chinese',
  newTerminal: 'A text console with copy and paste, and the system log of each node',
  newClusters: 'All clusters on one page',
  newApi: 'The API has an OpenAPI document and a reference page',
  newScriptChanges: 'Scripts can plan, start and follow changes with their own PVE API token',
  newReasons: 'A refused request says why, in your language',
  newResults:
    'A change ends on its result: new guests with their ssh line, what was checked, and one button that finishes the rest',
  newWorkingClones: 'New templates install the guest agent. Clones can use saved SSH keys and be spread over nodes.',
  newOwnCloudInit:
    'Your own cloud-init settings and your own mirror. Plans name the problems that a new configuration would have.',
  newTerminalSteps: 'A manual step opens the terminal of its node with the command typed in',
  newOldTablets: 'The board supports Safari 12 and Chrome 70, and its settings say why a tile is red',
  newPeaks: 'The charts of a node name the guests behind a peak, and Activity has one row for each change',
  newPastedValues: 'Forms accept pasted network paths, full-width characters and sizes such as +10G',
  newRollbackNotice:
    'If an update of one guest that you started by hand is rolled back, this is now a notice instead of a warning',
  newQuorumAfterRemoval: 'A node that works alone gets its quorum back after it removes another node',
  newPlanValues: 'Plans show the values of a wizard, and the problems that a restore or rollback would bring back',
  newArrowKeys: 'The graphical console has arrow keys on phones and tablets',
  newEditAfterFailure: 'After a failed change, its form can be opened again with the same values',
  newReportedAddress: 'A guest that does not use its configured IP address is shown with the one that it reports',
  newCauses: 'Problems, tasks, changes and notifications name the cause of a failure, with the log line that proves it',
  newStartRepairs: 'A guest that does not start is repaired and started with one plan',
  newJournalRules: 'Steward says why a node rebooted, and reports killed guests and hardware faults',
  newFreeSpace: 'A storage shows what fills it, and proposes how to free up space',
  newExplainCommand: 'The command “steward explain” finds the cause in a log, without a cluster',
  newSaferProposals: 'Freeing space leaves out volumes that bind mounts use, and a failed thin pool is reported.',
  newMoreRepairs: 'One-step repairs for unmounted disks, lxc.* lines, and ISO images that block a migration',
  newLessIdleCpu: 'Steward uses less CPU time with large clusters while no page is open.',
  newOwnKeyFiles: 'SSH access keeps root’s custom AuthorizedKeysFile',
  newPausedAgent: 'A VM that was paused is no longer reported as having no guest agent.',
  newApply:
    'The commands steward apply and steward run plan and start changes from a terminal. A YAML document can create guests from a template.',
  newApiSentences:
    'The API describes every field and answers in sentences. Tokens can read backups and templates, and metrics include backups and restore tests.',
  newEditableLists: 'Pools can be added, edited and removed. Pools and replication jobs are in Versions and in search.',
  newListConflicts:
    'If another user changes a job, storage or pool while you review a plan for it, Steward asks again instead of overwriting their change.',
  newCloneNames: 'Plans for clones warn of names that are already in use.',
  newHaCause:
    'The HA tab says why a guest is in the error state, and opens the log. A frozen guest or a dead HA service no longer counts as protected.',
  newSaferShares: 'A share says which permissions it replaces',
  newUnknownAddress: 'Firewall plans warn if a guest without a known address may be your storage server or QDevice.',
  newRefusedUndo:
    'Keeping a change after its undo was refused no longer sends it again. Versions name the author of an undo.',
  newLostPermissions:
    'If Steward’s token loses its permissions, nodes no longer look broken, and settings no longer look removed.',
  newUsers:
    'Manage users, groups, roles, API tokens and permissions, share a guest in one step, and find out why a user has no access',
  newHaRules:
    'Edit HA resources and rules, and see where each guest would restart. Datacenter options, DNS, hosts file and time zone are edited in their rows.',
  newFirewall:
    'Edit the firewall, and find the rule that blocks a port. Changes that would lock you out are refused, and rules without effect are reported.',
  newJobChanges: 'While you edit a backup job, each changed value is shown before and after.',
  newApiDefaults: 'The API document says what leaving out each optional field means.',
  newUndoFixes:
    'Undoing the removal of a disk or network card restores the boot order. A container’s pending settings can be undone, and steward follow waits for the end of an undo.',
  newDisks:
    'The Disks tab says what each disk’s failure would lose. Use a new disk, wipe one, scrub a pool, or replace one of its disks there.',
  newRecoveryPlan: 'Steward saves each node’s settings daily, and prints a recovery plan',
  newFasterChanges:
    'Changes need fewer requests, large batches no longer pause, and a repaired problem closes with its change',
  newWaysOut:
    'A failed check offers what helps, such as “Shut down, move and start”. A migration warns if an HA rule would undo it.',
  newShortPlans:
    'A plan names what happens to which guest, and folds the rest into Details. Snapshot, backup, clone and share are dialogs.',
  newOneActivity:
    'Activity is one list by time. A problem lists only the changes that can cause it, and what is broken ranks above advice.',
  newShortPages: 'Healthy pages are shorter. To create a save point, select guests and choose More.',
  newGuestKeys:
    'Container clones get your SSH key and their own host keys. Add SSH key gives running guests another key.',
  newDisarmedHaBlock:
    'Stopping a node is blocked if disarmed HA would make it hang or kill its guests, or if quorum would be lost while HA recovers the guests of an offline node. An administrator can override this.',
  newCardConfirm:
    'A YAML document that removes a network card now needs a confirmation, because the guest loses that network.',
  newCloneBlocks:
    'Cloning a container is now refused with a user or password, or with keys but without a start. Such clones stopped halfway.',
  newVmSources:
    'Create VM offers ready-made systems and imports. Join offers connected nodes, takes a URL, and works with a second factor.',
  newSkippedOffline: 'A change of several guests skips those of an offline node instead of failing, also in scripts',
  newCodeWithPassword:
    'A two-factor code entered together with the password now works, as in the set-up and for root@pam in a plan',
  newPrintedSecret: '“steward run” prints a new token’s secret, so keep its output out of job logs',
  newEndedAccess:
    'Disabling, expiry, removal, a new password and the new Sign out end a user’s sessions and consoles. A console also ends with its permission. A restore of Steward ends all sessions, and pauses embeds until you confirm them.',
  newBackupAccess:
    'Steward’s backup needs all privileges on /, and holds no tickets. Once there is an SSH key, only root@pam can add a cluster.',
  newHiddenGuests:
    'Sys.Modify no longer shows hidden guests in changes, schedules, history and the audit log. Saved settings, rebuilds, boards and notifications need VM.Audit on all guests, and journal lines need Sys.Syslog. Cloud-Init text, env and args are stored encrypted, and masked for other users.',
  newRestorableBackups:
    'An unfinished backup, or one with another key, no longer counts as good: restoring it over a guest, or pruning down to it, is blocked. A restore to a full storage is blocked, and one that fills it fails and can be repeated. Replacing a storage’s key needs its typed name.',
  newContainerEnv:
    'Plans no longer overlook the disks and addresses of a container with environment variables, if you may read its configuration. Deleting a disk that it uses is blocked.',
  newSaferDevices:
    'Passthrough passes only the chosen PCI function. A device that carries the node’s network or disks is blocked, also at a start or a backup, and one that cannot be traced needs the typed name. Also blocked: an ID map on a share, and wiping a disk that a guest may use through RAID or LUKS.',
  newForeignSnapshots:
    'Destroying other tools’ ZFS snapshots needs the typed name. A return past later save points first rules them out, by SSH access or in the terminal, and is blocked on ZFS over iSCSI. Such a change that was scheduled earlier waits for your decision, as does the passthrough of a whole slot.',
  newClusterBlocks:
    'Also blocked: stopping nodes while a reset by HA cannot be ruled out, with a batch judged as a whole; retiring a node that is joining, runs Ceph or has a guest’s only backups; firewall changes that cut Ceph or guests’ disks, or lock users out with an older nftables. Manual steps get the same checks as others.',
  newKeptCompatibility:
    'Guest updates scheduled with 0.6 start again, and ignored backup failures stay ignored. Scripts need no confirm for a move to a pool, get params.words of a failed change again, and template as a number in world files. A guest’s recent backups cover all storages.',
  newRebuild:
    'A reinstalled node gets its network, storages, guests, users, jobs and firewall back in one change. A new Steward can begin from a backup file.',
  newPve93:
    'PVE 9.3 is supported: a rebuild keeps the secrets that its report hides, and its VMIDs, content types and token policy are understood.',
  newAskedRollbacks:
    'An update only rolls back unasked if no other data goes back, or if you chose that for the guest.',
  newGuestIdentity:
    'Undo and old results no longer act on a new guest with the same VMID. Offers and checks follow a restore or rollback.',
  newPrivateLogs:
    'Guests’ log lines need VM.Console or the right to run commands, and are in no notification. Templates only contacts a vendor after a press.',
  newNoFalseGreen:
    'Damaged backups, failing applications and a UPS that protects nothing are problems. A board says “Cannot tell” as soon as the cluster is unreachable.',
  newSturdyShutdown:
    '“Shut down everything” works beside hanging shutdowns and stale locks. A node without statistics is no longer called offline.',
  newSaferResume:
    'After a lost response or a crash, a change neither skips a call nor repeats one that must not be repeated, and “Shut down everything” goes on with the other nodes.',
  newOwnTokens:
    'Disconnecting a cluster also removes the tokens of boards and restore tests, and stops if one cannot be removed.',
  newLongHistory: 'Years of changes no longer slow Steward down, and plans for many guest updates are small.',
  newSafeContainers:
    'Container clones get SSH host keys of their own, and a container does not start while its NFS share is missing. Memory is in MiB everywhere.',
  newNamedDeletions:
    '“Back up” deletes no other backup unless you ask for it. Plans name the backups and snapshots that they cause to be deleted, and need the name. Forms, scripts and documents have the same defaults.',
  newWaitingChanges: 'A guest’s page no longer counts scheduled changes as running.',
  newSteadySummary: 'The summary of a guest with applications no longer jumps while it loads.',
  newCurrentSaveMethod:
    'The plan of an application’s update no longer promises a snapshot if the guest now needs a backup.',
  newApplications:
    'Docker Compose projects in guests are listed with their state, version, web page and waiting update. Turn them on in a guest’s Updates tab.',
  newApplicationUpdates:
    'An application is updated after a snapshot, and checked. The plan says what a rollback covers, what else it undoes, and what it leaves.',
  newServiceDiagnosis:
    'Diagnose names a Compose service that has exited, keeps restarting or is unhealthy, and offers to restart it.',
  newAttachments:
    '“Add share or device” gives a guest a NAS share, a directory of its node, a GPU or a USB device, and tests it from inside as the service’s user. In containers, the test has its own switch in SSH access.',
  newAttachmentDiagnosis:
    'Diagnose checks directories and devices, and one that a running guest has lost is a problem. A renamed GPU is corrected in all containers of its node.',
  newPciInsideVm: 'The access test and Diagnose find a PCI device inside a VM, instead of calling it missing.',
  newSteadyPlans: 'Adding a share is no longer refused with “The state has changed” when nothing has.',
  newMaskedServiceErrors: 'When an update breaks a service, what looks like a password in its error is masked.',
  newSandboxedPrograms:
    'The access test names the program that is in a sandbox, and only fails if that is the service.',
  newOriginalInUse: 'After going back from “Make unprivileged”, the result no longer offers to remove the original.',
  newUnprivileged:
    'A privileged container can be made unprivileged. Its copy takes over HA, backup jobs, schedules, tiles and permissions, and the original is kept.',
} as const
