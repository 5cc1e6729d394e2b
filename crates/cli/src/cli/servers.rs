//! The commands for real servers: `cluster`, `init`, `serve`, `backup`, `restore` and `recover`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Subcommand, value_parser};

use super::open;
use super::output::Output;
use crate::raft::{Micros, ServerId};
use crate::service::access::Secret;
use crate::service::client::{Client, parse_address};
use crate::service::server::{self, ServerOptions};
use crate::service::supervisor::{self, ClusterOptions, Layout, Started};
use crate::service::{backup, founding, terminal};
use crate::sim::setup::MAX_SERVERS;

/// The port of S1.
const FIRST_PORT: u16 = 7001;
/// The distance from there to the page's port. The port before it won't do: macOS uses 7000.
const PAGE_PORT_OFFSET: u16 = 99;
const SLOW_SETTINGS: &str = "election-timeout=3000..6000ms heartbeat=1000ms latency=300ms client-timeout=5s";

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Starts real servers on this machine and shows them live in the browser.
    ///
    /// Each server is a process with its own disk and port. On the page you can kill and pause them, cut their
    /// links and add more. Ctrl-C ends them all.
    Cluster(Cluster),
    /// Prepares the first server of a new, empty cluster.
    ///
    /// Run this once for the whole cluster. Then `serve` the folder, and let the other servers join.
    Init(FirstServer),
    /// Runs one real server.
    ///
    /// It continues with the data in its folder. With an empty folder it needs --join, because only `init` founds
    /// a cluster. Ctrl-C hands the leadership over and ends the process; the server stays a member.
    Serve(Serve),
    /// Writes the data of a running cluster to a file.
    Backup {
        /// The new file.
        file: PathBuf,
        /// Any server of the cluster.
        #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:7001", value_parser = parse_address)]
        connect: String,
        /// A file with the cluster's secret. Default: the environment variable RAFTARIUM_SECRET.
        #[arg(long, value_name = "FILE")]
        secret_file: Option<PathBuf>,
    },
    /// Prepares the first server of a new cluster from a backup.
    ///
    /// The new cluster has the old cluster's settings, except those that --set changes.
    Restore {
        /// The backup.
        file: PathBuf,
        #[command(flatten)]
        first: FirstServer,
    },
    /// Prepares the first server of a new cluster from a surviving disk, when the majority is gone for good.
    ///
    /// Writes that only the lost servers had are gone. If several servers survive, use the one whose log ends in
    /// the highest term and, among those, at the highest index.
    Recover {
        /// The folder of the stopped server. Its data stays as it is.
        #[arg(value_name = "OLD")]
        old: PathBuf,
        /// An empty folder for the new server.
        #[arg(long, value_name = "FOLDER")]
        dir: PathBuf,
    },
}

#[derive(Debug, Args)]
pub struct FirstServer {
    /// An empty folder for the server. Default: data/s1 for S1, and so on.
    #[arg(long, value_name = "FOLDER")]
    dir: Option<PathBuf>,
    /// The server's name.
    #[arg(long, default_value = "S1", value_parser = parse_server)]
    name: ServerId,
    /// A setting of the new cluster, such as reads=lease.
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
}

#[derive(Debug, Args)]
pub struct Cluster {
    /// The number of servers. Default: those in --dir, or 5.
    #[arg(value_parser = value_parser!(u16).range(1..=i64::from(MAX_SERVERS)))]
    servers: Option<u16>,
    /// The folder for the data. Default: a new temporary folder, which is deleted at the end if it has no keys.
    #[arg(long, value_name = "FOLDER")]
    dir: Option<PathBuf>,
    /// Slow messages and timers down, so that an audience can follow an election.
    #[arg(long)]
    slow: bool,
    /// A setting of the new cluster, such as reads=lease.
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// The port of S1. S2 has the next one, and so on.
    #[arg(long, value_name = "N", default_value_t = FIRST_PORT, value_parser = value_parser!(u16).range(1..=65_400))]
    port: u16,
    /// The port of the page; 0 picks a free one. Default: --port plus 99.
    #[arg(long, value_name = "N")]
    page_port: Option<u16>,
    /// Let S1 speak Redis' protocol on this port, S2 on the next one, and so on.
    #[arg(long, value_name = "N")]
    redis_port: Option<u16>,
    /// Let S1 speak the simple cache protocol on this port, S2 on the next one, and so on.
    #[arg(long, value_name = "N")]
    cache_port: Option<u16>,
    /// Only print the page's address.
    #[arg(long)]
    no_browser: bool,
}

#[derive(Debug, Args)]
pub struct Serve {
    /// The server's name, S1 to S25.
    #[arg(value_parser = parse_server)]
    name: ServerId,
    /// The folder for its data. Default: data/s1 for S1, and so on.
    #[arg(long, value_name = "FOLDER")]
    dir: Option<PathBuf>,
    /// Any server of the cluster to join.
    #[arg(long, value_name = "HOST:PORT", value_parser = parse_address)]
    join: Option<String>,
    /// The address for clients and other servers. Default: 127.0.0.1:7001 for S1, and so on. Beyond this machine
    /// it needs a secret.
    #[arg(long, value_name = "HOST:PORT", value_parser = parse_address)]
    listen: Option<String>,
    /// The address by which other servers reach it, if that isn't --listen.
    #[arg(long, value_name = "HOST:PORT", value_parser = parse_address)]
    advertise: Option<String>,
    /// A file with the cluster's secret. Default: the environment variable RAFTARIUM_SECRET.
    #[arg(long, value_name = "FILE")]
    secret_file: Option<PathBuf>,
    /// Refuse to start unless the cluster has this setting. `init` and `restore` choose the settings.
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Also speak Redis' protocol on this port.
    #[arg(long, value_name = "N")]
    redis_port: Option<u16>,
    /// Also speak the simple cache protocol on this port of 127.0.0.1.
    #[arg(long, value_name = "N")]
    cache_port: Option<u16>,
    #[arg(long, hide = true, value_parser = parse_address)]
    supervisor: Option<String>,
    #[arg(long, hide = true, value_name = "SECONDS", default_value_t = 0)]
    clock_ahead: u16,
}

fn parse_server(text: &str) -> Result<ServerId, String> {
    let number = text.strip_prefix(['S', 's']).unwrap_or(text).parse().ok();
    let id = number.filter(|number| (1..=MAX_SERVERS).contains(number)).map(ServerId);
    id.ok_or_else(|| format!("expected a name from S1 to S{MAX_SERVERS}"))
}

fn default_folder(id: ServerId) -> PathBuf {
    format!("data/s{}", id.0).into()
}

/// Runs a command. The exit status is 2 if it fails.
pub fn run(command: Command) -> ExitCode {
    terminal::survive_file_size_limit();
    match execute(command) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

fn execute(command: Command) -> Result<(), String> {
    let (id, dir, contents) = match command {
        Command::Cluster(arguments) => return cluster(&arguments),
        Command::Serve(arguments) => return serve(arguments),
        Command::Backup { file, connect, secret_file } => {
            let contents =
                backup::download(&Client::new(Secret::load(secret_file.as_deref())?), &connect, &file)?;
            Output::new().line(format!("{} holds {contents}.", file.display()));
            return Ok(());
        }
        Command::Init(FirstServer { dir, name, set }) => {
            let dir = dir.unwrap_or_else(|| default_folder(name));
            founding::init(name, &dir, &set.join(" "))?;
            (name, dir, "a new, empty cluster".into())
        }
        Command::Restore { file, first: FirstServer { dir, name, set } } => {
            let dir = dir.unwrap_or_else(|| default_folder(name));
            founding::restore(&file, name, &dir, &set.join(" ")).map(|contents| (name, dir, contents))?
        }
        Command::Recover { old, dir } => {
            founding::recover(&old, &dir).map(|(id, contents)| (id, dir, contents))?
        }
    };
    Output::new().line(format!(
        "{} holds {contents}.\nStart it with `raftarium serve {id} --dir {}`. Other servers join it with empty folders \
         and --join.",
        dir.display(),
        terminal::quote(&dir)
    ));
    Ok(())
}

fn serve(arguments: Serve) -> Result<(), String> {
    let id = arguments.name;
    if arguments.supervisor.is_some() {
        terminal::allow_background_output();
    }
    let options = ServerOptions {
        id,
        folder: arguments.dir.unwrap_or_else(|| default_folder(id)),
        listen: arguments.listen.unwrap_or_else(|| format!("127.0.0.1:{}", FIRST_PORT + id.0 - 1)),
        advertise: arguments.advertise,
        join: arguments.join,
        settings: arguments.set.join(" "),
        secret: Secret::load(arguments.secret_file.as_deref())?,
        redis_port: arguments.redis_port,
        cache_port: arguments.cache_port,
        supervisor: arguments.supervisor,
        clock_ahead: Micros::millis(u64::from(arguments.clock_ahead) * 1000),
        page: open::page_file,
    };
    server::run(&options).map_err(|why| format!("{id}: {why}"))
}

fn cluster(arguments: &Cluster) -> Result<(), String> {
    let Cluster { servers, port, redis_port, cache_port, .. } = *arguments;
    let folder = arguments.dir.clone().map_or_else(supervisor::create_temporary_folder, Ok)?;
    let options = ClusterOptions {
        servers,
        layout: Layout { folder, port, redis_port, cache_port },
        page_port: arguments.page_port.unwrap_or(port + PAGE_PORT_OFFSET),
        settings: format!("{} {}", if arguments.slow { SLOW_SETTINGS } else { "" }, arguments.set.join(" ")),
        page: open::page_file,
    };
    let result = supervisor::run(&options, |started| announce(arguments, &options.layout, started));
    let mut output = Output::new();
    if result.is_ok() {
        output.line("All servers have ended.");
    }
    let folder = &options.layout.folder;
    if arguments.dir.is_some() {
        return result;
    }
    if supervisor::may_have_keys(&options.layout) {
        output.line(format!(
            "The cluster has keys, so its data stays in {}. To go on with it, run:\n\n  {}\n\n\
             Your system may clear its temporary files, so move that folder if you want to keep it.",
            folder.display(),
            resume_command(arguments, folder)
        ));
    } else if let Err(error) = fs::remove_dir_all(folder) {
        output.line(format!("{} has no keys, but can't be deleted: {error}", folder.display()));
    }
    result
}

/// Returns the command that starts a cluster again on the same ports. Its size and its settings are in its folder.
fn resume_command(arguments: &Cluster, folder: &Path) -> String {
    let mut command = format!("raftarium cluster --dir {}", terminal::quote(folder));
    for (option, port) in [
        ("--port", Some(arguments.port).filter(|port| *port != FIRST_PORT)),
        ("--page-port", arguments.page_port),
        ("--redis-port", arguments.redis_port),
        ("--cache-port", arguments.cache_port),
    ] {
        command.extend(port.map(|port| format!(" {option} {port}")));
    }
    if arguments.no_browser {
        command += " --no-browser";
    }
    command
}

fn announce(arguments: &Cluster, layout: &Layout, Started { address, servers }: &Started) {
    let (mut output, page) = (Output::new(), format!("http://{address}/"));
    for (id, pid) in servers {
        let folder = layout.folder_of(*id);
        output.line(format!("{id}  {}  process {pid}  {}", layout.address_of(*id), folder.display()));
    }
    output.line(format!("\nThe cluster is at {page}"));
    if let Some((id, _)) = servers.first() {
        output.line(format!("Try: curl -X PUT {}/kv/color -d blue", layout.address_of(*id)));
    }
    output.line(match arguments.dir {
        Some(_) => "Ctrl-C ends it. The data stays.",
        None => "Ctrl-C ends it. The data stays if it has any keys.",
    });
    if let Err(why) = open::check_own_page() {
        output.line(why);
    } else if !arguments.no_browser && ::open::that_detached(&page).is_err() {
        output.line("No browser could be started: open the address yourself.");
    }
}
